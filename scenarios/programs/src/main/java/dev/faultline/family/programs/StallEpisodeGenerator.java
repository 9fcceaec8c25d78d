package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.EpisodeScheduler.CrashTiming;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.fault.ThreadStall;
import dev.faultline.random.SeededRandom;
import dev.faultline.trace.CallSite.Point;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Draws stalls of single threads, which let other threads overtake them. */
record StallEpisodeGenerator(FaultPlan plan) {

  /** If the servers that are down are limited, a longer stall could count as one more. */
  private static final Duration LIMITED_STALL = Duration.ofMillis(200);

  /** Stalls threads at one or two sites at a time, and at rare sites throughout. */
  void stalls(SeededRandom random) {
    int periods = random.at("periods").between(1, 4);
    for (int i = 0; i < periods; i++) {
      FaultPeriod period = plan.times().whole().part((double) i / periods, 1.0 / periods);
      int count = random.at("period", i).at("two").chance(0.6) ? 2 : 1;
      for (int k = 0; k < count; k++) {
        SeededRandom own = random.at("period", i).at("site", k);
        plan.sites().next(Site::isFrequent).ifPresent(site -> stall(site, period, own));
      }
    }
    for (int i = random.at("rare").between(1, 4); i > 0; i--) {
      SeededRandom own = random.at("rare", i);
      boolean inRecovery = own.at("inRecovery").chance(0.25);
      plan.sites()
          .next(site -> !site.isFrequent() && site.isRecovery() == inRecovery)
          .ifPresent(site -> rareStall(site, own));
    }
  }

  /**
   * What a race has left on the disk is soon overwritten, so a restart may have to follow at once.
   */
  void rareStall(Site site, SeededRandom random) {
    stall(site, plan.times().whole(), random);
    if (plan.allowsRestarts() && !plan.isLimited() && random.at("restarts").chance(0.4)) {
      plan.sites()
          .next(later -> later.follows(site) && plan.isCrashPoint(later) && !later.isFrequent())
          .ifPresent(later ->
              new RestartEpisodeGenerator(plan)
                  .restart(later, plan.times().whole(), random.at("restart")));
    }
  }

  private void stall(Site site, FaultPeriod period, SeededRandom random) {
    if (plan.allows(FaultKind.STALL)) {
      Duration longest = plan.isLimited() ? LIMITED_STALL : period.length();
      plan.faults().add(plan.atSites().stalls(plan.id("stall"), site, longest, period, random));
    }
  }

  void crashInStall(FaultPeriod slot, SeededRandom random) {
    boolean atSwitchPoint = random.at("atSwitchPoint").chance(0.35);
    Optional<Site> found =
        plan.sites()
            .next(site ->
                site.isFrequent()
                    && site.isSwitchPoint() == atSwitchPoint
                    && !plan.stoppable(site).isEmpty());
    if (found.isEmpty()) {
      return;
    }
    CrashTiming timing = plan.times().crashTiming(slot, random);
    FaultPeriod period = timing.period();
    NodeId server = random.at("server").pick(plan.stoppable(found.get()));
    double length = period.shareOf(random.at("for").multipleOf(plan.atSites().gap(), 4, 25), 0.3);
    double from = random.at("at").uniform() * (0.9 - 2 * length);
    boolean hitsAll = !plan.isLimited() && random.at("all").chance(0.3);
    Effect crash =
        new Effect.Crash(hitsAll ? new Target.All() : new Target.Named(List.of(server)), false);
    Duration down = timing.downtime(random.at("down").logUniform(0.005, 0.1));
    if (plan.add(period.once(plan.id("crash"), from + length, down, crash), random)) {
      Point when = random.at("after").chance(0.3) ? Point.AFTER : Point.BEFORE;
      stallThrough(new Location(found.get(), Optional.of(server)), when, period.part(from, length));
    }
  }

  /** Stalls the first thread that reaches a location in a period, until after that period. */
  void stallThrough(Location location, Point when, FaultPeriod period) {
    Effect stall = new ThreadStall(new Target.Reporter());
    plan.faults()
        .add(
            plan.atSites()
                .atFirstCall(
                    plan.id("stall"),
                    location,
                    when,
                    stall,
                    period,
                    period.length().plusMillis(10)));
  }
}
