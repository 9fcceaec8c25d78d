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
  void restartInEpisode(Site site, FaultPeriod slot, SeededRandom random) {
    FaultPeriod period = site.isFrequent() || plan.isLimited() ? slot : plan.times().whole();
    restart(site, period, random);
    if (site.isFrequent() || !random.at("hasOutage").chance(0.6)) {
      return;
    }
    SeededRandom own = random.at("outage");
    OutageEpisodeGenerator outages = new OutageEpisodeGenerator(plan);
    double length = 0.15 + 0.4 * own.at("for").uniform();
    if (plan.isLimited()) {
      // Only the same server may be down. It reaches the code that lets it catch up.
      Target server = new Target.Named(List.of(plan.server(site, random).orElseThrow()));
      Effect effect = plan.restartEffect(server, own).orElseThrow();
      plan.add(period.once(plan.id(effect.kind().word()), 0, length, effect), own);
    } else if (outages.canChangeLeaders() && own.at("repeats").chance(0.4)) {
      outages.leaderChanges(period, own);
    } else {
      Effect effect = plan.outageEffect(plan.outageTarget(own), own);
      double from = own.at("at").uniform() * (0.9 - length);
      plan.add(period.once(plan.id(effect.kind().word()), from, length, effect), own);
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
                plan.id(effect.kind().word()),
                new Location(site, server),
                effect,
                count,
                period,
                random);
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

  List<NodeId> stoppableRealServers() {
    return plan.realServers().stream().filter(plan.downtime().limits()::mayStop).toList();
  }

  /** Most are brief, so that a retry or a lease from before finds what the server has lost. */
  void realServerRestart(FaultPeriod period, SeededRandom random) {
    Target server = new Target.Named(List.of(random.at("server").pick(stoppableRealServers())));
    Effect effect = plan.restartEffect(server, random).orElseThrow();
    double length = random.at("for").logUniform(0.002, 0.3);
    double from = random.at("at").uniform() * (1 - length);
    plan.add(period.once(plan.id(effect.kind().word()), from, length, effect), random);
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
            plan.id(effect.kind().word()),
            random.at("at").uniform() * (0.7 - length),
            length,
            effect),
        random)) {
      inRecovery(new Location(site, Optional.of(server)), period, random.at("recovery"));
    }
  }

  private void inRecovery(Location location, FaultPeriod period, SeededRandom random) {
    if (plan.canFail(location.site()) && random.at("disk").chance(0.2)) {
      Effect error = FaultPlan.diskErrorAt(location.site());
      double length = random.at("for").logUniform(0.002, 0.1);
      plan.add(
          plan.atSites().once(plan.id("disk"), location, error, length, period, random), random);
    } else {
      Effect effect = plan.restartEffect(new Target.Reporter(), random).orElseThrow();
      plan.add(
          plan.atSites()
              .restarts(plan.id(effect.kind().word()), location, effect, 2, period, random),
          random);
    }
  }

  /**
   * Makes clients read what earlier faults have left on the disks, or on a follower. Until then,
   * the memory of the leader hides it.
   */
  void finalRestart(FaultPeriod period, SeededRandom random) {
    boolean failsOver =
        plan.isLimited() || (plan.replicas().size() > 1 && random.at("failsOver").chance(0.5));
    Target target = failsOver ? plan.outageTarget(random) : new Target.All();
    Effect effect = plan.restartEffect(target, random).orElseThrow();
    String id = plan.id(effect.kind().word());
    plan.add(
        failsOver
            ? period.once(id, 0, 1, effect)
            : period.once(id, 0.6, random.at("for").logUniform(0.005, 0.1), effect),
        random);
  }
}
