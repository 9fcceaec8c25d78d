package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.EpisodeScheduler.CrashTiming;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.trace.CallSite.Point;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Draws faults that leave data only in the page cache, and the crashes that then lose it. */
record DiskEpisodeGenerator(FaultPlan plan) {

  void diskErrorInEpisode(FaultPeriod period, SeededRandom random) {
    List<NodeId> servers = plan.downtime().limits().stoppableServers();
    if (plan.allows(FaultKind.CRASH) && !servers.isEmpty() && random.at("timed").chance(0.4)) {
      diskErrorUntilNextWrite(random.at("server").pick(servers), period, random);
    } else {
      plan.sites()
          .next(site -> plan.canFail(site) && !site.isRecovery())
          .ifPresent(site ->
              diskError(
                  site,
                  site.isFrequent() || plan.isLimited() ? period : plan.times().whole(),
                  random));
    }
  }

  void diskError(Site site, FaultPeriod slot, SeededRandom random) {
    CrashTiming timing = plan.times().crashTiming(slot, random);
    FaultPeriod period = timing.period();
    Optional<NodeId> server = plan.server(site, random);
    Effect error = FaultPlan.diskErrorAt(site);
    // The crash must come before the data is written again, but after a rare call has come.
    double wait = site.isFrequent() ? random.at("wait").logUniform(0.02, 0.3) : 0.7;
    double from = random.at("from").uniform() * (0.8 - wait);
    FaultPeriod errors = period.part(from, wait);
    double length =
        errors.shareOf(Duration.ofMillis((long) random.at("for").logUniform(10, 1_000)), 0.5);
    if (plan.add(
            plan.atSites()
                .once(plan.id("disk"), new Location(site, server), error, length, errors, random),
            random)
        && random.at("restarts").chance(0.8)) {
      Target target =
          server.<Target>map(one -> new Target.Named(List.of(one))).orElseGet(Target.All::new);
      Duration down = timing.downtime(0.05);
      plan.restartEffect(target, random)
          .map(effect ->
              period.once(plan.id(effect.kind().word()), from + wait + 0.05, down, effect))
          .ifPresent(fault -> plan.add(fault, random.at("restart")));
    }
  }

  /** Fails whatever a server writes for a moment, and crashes it before it writes again. */
  private void diskErrorUntilNextWrite(NodeId server, FaultPeriod slot, SeededRandom random) {
    CrashTiming timing = plan.times().crashTiming(slot, random);
    FaultPeriod period = timing.period();
    Target target = new Target.Named(List.of(server));
    Effect error =
        random.at("full").chance(0.3) ? new Effect.FullDisk(target) : new Effect.FailSyncs(target);
    double length = period.shareOf(random.at("for").multipleOf(plan.atSites().gap(), 2, 10), 0.2);
    double from = random.at("at").uniform() * 0.5;
    if (plan.add(period.once(plan.id("disk"), from, length, error), random)) {
      crashBeforeNextWrite(server, Site.any(Call.WRITE, true), timing, from + length, random);
    }
  }

  /** Kills a server before a sync, so that its next process recovers data that is not durable. */
  void crashAfterKill(FaultPeriod slot, SeededRandom random) {
    Optional<Site> sync = frequent(Call.SYNC);
    // A stall at any write would also hold up the recovery.
    Optional<Site> write = frequent(Call.WRITE);
    if (sync.isEmpty() || write.isEmpty()) {
      return;
    }
    CrashTiming timing = plan.times().crashTiming(slot, random);
    NodeId server = random.at("server").pick(plan.stoppable(sync.get()));
    double length = timing.period().shareOf(plan.atSites().gap().multipliedBy(8), 0.1);
    double from = random.at("at").uniform() * 0.5;
    FaultPeriod begins = timing.period().part(from, length);
    Fault kill =
        plan.atSites()
            .atFirstCall(
                plan.id("kill"),
                new Location(sync.get(), Optional.of(server)),
                Point.BEFORE,
                new Effect.Kill(new Target.Reporter()),
                begins,
                begins.length());
    if (plan.add(kill, random)) {
      crashBeforeNextWrite(server, write.get(), timing, from + length, random);
    }
  }

  private Optional<Site> frequent(Call call) {
    return plan.sites()
        .next(site -> site.call().call() == call && site.isFrequent() && plan.isCrashPoint(site));
  }

  /**
   * The sync of the next write would make the earlier data durable too. So that write stalls, while
   * the other threads respond to clients.
   */
  private void crashBeforeNextWrite(
      NodeId server, Site write, CrashTiming timing, double from, SeededRandom random) {
    FaultPeriod period = timing.period();
    Location location = new Location(write, Optional.of(server));
    Effect crash = new Effect.Crash(new Target.Named(List.of(server)), false);
    Duration down = timing.downtime(0.02);
    if (!plan.allows(FaultKind.STALL)) {
      plan.add(
          plan.atSites()
              .atFirstCall(
                  plan.id("crash"), location, Point.BEFORE, crash, period.part(from, 0.25), down),
          random);
      return;
    }
    double length = period.shareOf(Duration.ofMillis(random.at("wait").between(100, 1_500)), 0.25);
    if (plan.add(period.once(plan.id("crash"), from + length, down, crash), random)) {
      new StallEpisodeGenerator(plan)
          .stallThrough(location, Point.BEFORE, period.part(from, length));
    }
  }
}
