package dev.faultline.family.programs;

import dev.faultline.family.programs.CallSiteFaultGenerator.Location;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.trace.CallSite.Point;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws faults at the first call from a site, in the first start or later. Code that creates files
 * or fills a cache runs only once, mostly before the other episodes begin.
 */
record FirstUseEpisodeGenerator(FaultPlan plan) {
  /** A run has only one first use of each site, so it tries several. */
  private static final int OUTAGES_PER_SEED = 5;

  /** Interrupts a server, which must then cope with what it has half created. */
  void restart(SeededRandom random) {
    Optional<FaultPeriod> period = plan.times().firstUse();
    Optional<Effect> effect = plan.restartEffect(new Target.Reporter(), random);
    Optional<Site> site = plan.sites().next(plan.sites().firstUses(plan::isCrashPoint));
    if (period.isPresent() && effect.isPresent() && site.isPresent()) {
      NodeId server = random.at("server").pick(plan.stoppable(site.get()));
      Point when = random.at("after").chance(0.5) ? Point.AFTER : Point.BEFORE;
      Duration down = length(5, 1_000, period.get(), random);
      add(
          new Location(site.get(), Optional.of(server)),
          when,
          effect.get(),
          down,
          period.get(),
          random);
    }
  }

  /**
   * Interrupts a start at any of its requests to a real server. All statements of a migration have
   * the same site, in the driver, and its first call comes before any lock is taken.
   */
  void restartInMigration(SeededRandom random) {
    List<NodeId> callers =
        plan.downtime().limits().stoppableServers().stream()
            .filter(
                server -> !Collections.disjoint(plan.dependenciesOf(server), plan.realServers()))
            .toList();
    Optional<FaultPeriod> period = plan.times().firstUse();
    Optional<Effect> effect = plan.restartEffect(new Target.Reporter(), random);
    if (period.isPresent() && effect.isPresent() && !callers.isEmpty()) {
      Duration down = length(5, 1_000, period.get(), random);
      Location location =
          new Location(Site.any(Call.SEND, true), Optional.of(random.at("server").pick(callers)));
      double chance = random.at("chance").pick(List.of(0.01, 0.02, 0.05, 0.1));
      plan.add(
          plan.atSites()
              .atRandomCall(
                  plan.id(effect.get().kind().word()),
                  location,
                  chance,
                  effect.get(),
                  begins(period.get(), down),
                  down),
          random);
    }
  }

  /** Draws all faults of a seed. They can overlap, so a limit on downtime allows only one. */
  void dependencyOutages(SeededRandom random) {
    List<Site> left = new ArrayList<>(plan.sites().firstUses(this::mayCallDependency));
    for (int i = 0; i < (plan.isLimited() ? 1 : OUTAGES_PER_SEED) && !left.isEmpty(); i++) {
      Site site = plan.sites().next(left).orElseThrow();
      left.remove(site);
      dependencyOutage(site, plan.times().withFirstStart(), random.at("outage", i));
    }
  }

  /** Takes a dependency away just before a request, mostly for longer than the usual timeouts. */
  private void dependencyOutage(Site site, FaultPeriod period, SeededRandom random) {
    NodeId caller = random.at("server").pick(callers(site));
    List<Effect> outages =
        outages(random.at("dependency").pick(plan.dependenciesOf(caller)), random);
    if (!outages.isEmpty()) {
      add(
          new Location(site, Optional.of(caller)),
          Point.BEFORE,
          random.at("effect").pick(outages),
          length(3_000, 8_000, period, random),
          period,
          random);
    }
  }

  private boolean mayCallDependency(Site site) {
    return site.call().call() == Call.SEND && !callers(site).isEmpty();
  }

  private List<NodeId> callers(Site site) {
    return (site.servers().isEmpty() ? plan.scene().servers() : site.servers())
        .stream().filter(server -> !plan.dependenciesOf(server).isEmpty()).toList();
  }

  /** A restart comes twice, because it also ends the connections that a partition only delays. */
  private List<Effect> outages(NodeId server, SeededRandom random) {
    Target target = new Target.Named(List.of(server));
    List<Effect> effects = new ArrayList<>();
    plan.restartEffect(target, random)
        .filter(any -> plan.downtime().limits().mayStop(server))
        .ifPresent(restart -> effects.addAll(List.of(restart, restart)));
    if (plan.allows(FaultKind.PARTITION)) {
      effects.add(new Effect.Partition(new Cut.Isolate(target)));
    }
    return effects;
  }

  private static Duration length(
      double minMillis, double maxMillis, FaultPeriod period, SeededRandom random) {
    Duration wanted = Duration.ofMillis((long) random.at("for").logUniform(minMillis, maxMillis));
    return period.share(period.shareOf(wanted, 0.5));
  }

  private void add(
      Location location,
      Point when,
      Effect effect,
      Duration duration,
      FaultPeriod period,
      SeededRandom random) {
    plan.add(
        plan.atSites()
            .atFirstCall(
                plan.id(effect.kind().word()),
                location,
                when,
                effect,
                begins(period, duration),
                duration),
        random);
  }

  private static FaultPeriod begins(FaultPeriod period, Duration duration) {
    return new FaultPeriod(period.from(), period.length().minus(duration));
  }
}
