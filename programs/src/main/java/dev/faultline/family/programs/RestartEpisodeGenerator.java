package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Draws crashes and kills at call sites, including those of a recovery. */
record RestartEpisodeGenerator(FaultPlan plan) {

  /** A site that is not frequent gets the whole run, and may need another fault to lead there. */
  void restartInEpisode(Site site, FaultPeriod period, SeededRandom random) {
    if (site.isFrequent() || plan.isLimited()) {
      restart(site, period, random);
      return;
    }
    restart(site, plan.times().whole(), random);
    if (random.at("provokes").chance(0.6)) {
      SeededRandom own = random.at("provocation");
      double length = 0.15 + 0.4 * own.at("for").uniform();
      Effect effect = plan.outageEffect(plan.outageTarget(own), own);
      plan.add(
          period.once(
              plan.id(effect.kind()), own.at("at").uniform() * (0.9 - length), length, effect),
          own);
    }
  }

  void restart(Site site, FaultPeriod period, SeededRandom random) {
    Optional<NodeId> server = plan.server(site, random);
    // A write that one server has lost is missed only if no other has it.
    boolean hitsAll = !plan.isLimited() && random.at("all").chance(0.3);
    Effect effect =
        plan.restartEffect(hitsAll ? new Target.All() : new Target.Reporter(), random)
            .orElseThrow();
    int count = random.at("times").between(1, hitsAll ? 2 : 3);
    Fault fault =
        plan.atSites()
            .restarts(
                plan.id(effect.kind()), new Location(site, server), effect, count, period, random);
    if (plan.add(fault, random) && random.at("inRecovery").chance(0.35)) {
      List<NodeId> victims = server.map(List::of).orElseGet(() -> plan.stoppable(site));
      plan.sites()
          .next(other ->
              other.isRecovery()
                  && plan.isCrashPoint(other)
                  && !Collections.disjoint(other.servers(), victims))
          .ifPresent(
              other -> inRecovery(new Location(other, server), period, random.at("recovery")));
    }
  }

  void recovery(Site site, FaultPeriod period, SeededRandom random) {
    NodeId server = random.at("server").pick(plan.stoppable(site));
    boolean hitsAll = !plan.isLimited() && random.at("all").chance(0.3);
    Effect effect =
        plan.restartEffect(hitsAll ? new Target.All() : new Target.Named(List.of(server)), random)
            .orElseThrow();
    double length = random.at("for").logUniform(0.005, 0.3);
    if (plan.add(
        period.once(
            plan.id(effect.kind()), random.at("at").uniform() * (0.7 - length), length, effect),
        random)) {
      inRecovery(new Location(site, Optional.of(server)), period, random.at("recovery"));
    }
  }

  private void inRecovery(Location location, FaultPeriod period, SeededRandom random) {
    Effect effect = plan.restartEffect(new Target.Reporter(), random).orElseThrow();
    plan.add(
        plan.atSites().restarts(plan.id(effect.kind()), location, effect, 2, period, random),
        random);
  }
}
