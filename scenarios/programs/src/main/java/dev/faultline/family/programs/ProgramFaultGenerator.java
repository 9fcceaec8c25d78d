package dev.faultline.family.programs;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LeaderTargetFinder;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.fault.Target;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws single faults for the user's programs, at times, syncs and facts. Restarts are expensive,
 * so a rule causes only a few.
 */
record ProgramFaultGenerator(
    FaultParameterSource parameters, ProgramConfig settings, boolean hasLeaders) {

  /**
   * The kinds that are drawn unless {@code fuzz.faults} lists others, repeated by weight. TCP hides
   * the faults of single messages, and most programs assume reasonable clocks.
   */
  static final List<FaultKind> DEFAULT_KINDS =
      List.of(
          FaultKind.CRASH,
          FaultKind.CRASH,
          FaultKind.CRASH,
          FaultKind.CRASH,
          FaultKind.CRASH,
          FaultKind.PARTITION,
          FaultKind.PARTITION,
          FaultKind.PARTITION,
          FaultKind.UPGRADE,
          FaultKind.UPGRADE,
          FaultKind.UPGRADE,
          FaultKind.RESET,
          FaultKind.RESET,
          FaultKind.RESET,
          FaultKind.KILL,
          FaultKind.STOP,
          FaultKind.PAUSE,
          FaultKind.CLOG,
          FaultKind.DISK,
          FaultKind.STALL);

  /** The most restarts that one rule causes. */
  private static final int MAX_RESTARTS = 8;

  private static final double MAX_FAULT_NANOS = 15e9;

  /** Picks a kind by its weight. A stall needs a call site, and so is drawn elsewhere. */
  static FaultKind pick(List<FaultKind> kinds, SeededRandom random) {
    return random.pick(
        kinds.stream()
            .filter(kind -> kind != FaultKind.STALL)
            .flatMap(kind ->
                Collections.nCopies(Math.max(1, Collections.frequency(DEFAULT_KINDS, kind)), kind)
                    .stream())
            .toList());
  }

  private boolean isLimited() {
    return new DowntimeFaultFilter(settings, parameters.scene()).isLimited();
  }

  Fault fault(FaultKind kind, String id, FaultPeriod window, SeededRandom random) {
    if (kind == FaultKind.CRASH && random.at("triggered").chance(0.65)) {
      return restarts(id, new Effect.Crash(new Target.Reporter(), false), window, random);
    }
    if (kind == FaultKind.KILL && random.at("triggered").chance(0.5)) {
      return restarts(id, new Effect.Kill(new Target.Reporter()), window, random);
    }
    if (kind == FaultKind.STOP && !isLimited() && random.at("triggered").chance(0.5)) {
      return restarts(
          id, new Effect.Stop(new Target.Reporter(), Effect.Stop.USUAL_GRACE), window, random);
    }
    if (kind == FaultKind.RESET) {
      return resets(id, window, random);
    }
    double longest = Math.min(0.7, MAX_FAULT_NANOS / window.length().toNanos());
    double length =
        random
            .at("for")
            .logUniform(
                longest / (random.at("brief").chance(FaultDescriptors.of(kind).brief()) ? 100 : 4),
                longest);
    return window.once(
        id,
        random.at("at").uniform() * (1 - length),
        length,
        FaultDescriptors.of(kind).draw(parameters, random.at("effect")));
  }

  /** Draws a series of restarts, in which a server is likely to be hit again while it recovers. */
  private Fault restarts(String id, Effect effect, FaultPeriod window, SeededRandom random) {
    double down = random.at("for").logUniform(0.02, 1.0 / (MAX_RESTARTS + 2));
    double from = random.at("from").uniform() * (1 - (MAX_RESTARTS + 2) * down);
    FaultGenerationContext scene = parameters.scene();
    FaultRule.Schedule schedule;
    Optional<Duration> until =
        Optional.of(window.at(from).plus(window.share(down).multipliedBy(MAX_RESTARTS)));
    if (random.at("atSync").chance(0.75)) {
      DiskPoint point =
          random.at("before").chance(0.7) ? DiskPoint.BEFORE_SYNC : DiskPoint.AFTER_SYNC;
      Optional<NodeId> server =
          Optional.of(random.at("server").pick(scene.servers()))
              .filter(one -> isLimited() || random.at("oneServer").chance(0.7));
      Share chance = new Share(random.at("chance").pick(List.of(0.1, 0.2, 0.3, 0.5)));
      schedule =
          new FaultRule.Each(
              new FaultRule.DiskReached(point, server),
              chance,
              Duration.ZERO,
              window.at(from),
              until);
    } else {
      // Facts are rare and follow other faults, so this rule waits for them throughout.
      String fact =
          random.at("started").chance(0.3)
              ? ProgramConfig.STARTED
              : random.at("fact").pick(scene.facts());
      DurationRange after =
          new DurationRange(
              Duration.ZERO, window.share(random.at("after").logUniform(down / 200, down)));
      schedule =
          new FaultRule.Each(
              new FaultRule.EventOccurred(new FactTrigger(fact), Optional.empty(), after),
              new Share(0.7),
              window.share(1.0 / MAX_RESTARTS),
              window.from(),
              Optional.of(window.from().plus(window.share(1 - 2 * down))));
    }
    return new Fault.Repeated(
        new FaultRule(id, schedule, Optional.of(DurationRange.of(window.share(down))), effect));
  }

  /** A reset is cheap and hits one request of many, so it is repeated. Each waits for its own. */
  Fault resets(String id, FaultPeriod window, SeededRandom random) {
    int count = random.at("count").between(3, 10);
    Duration period = window.share(1.0 / (count + 1));
    Duration from = window.at(random.at("from").uniform() / (count + 1));
    return new Fault.Repeated(
        new FaultRule(
            id,
            new FaultRule.Every(period, from, Optional.of(from.plus(period.multipliedBy(count)))),
            Optional.of(DurationRange.of(period)),
            FaultDescriptors.of(FaultKind.RESET).draw(parameters, random.at("effect"))));
  }

  boolean isAllowed(Effect effect) {
    if (effect instanceof Effect.Clog clog
        && clog.from().listed().size() == 1
        && clog.from().equals(clog.to())) {
      return false;
    }
    return hasLeaders || !LeaderTargetFinder.areIn(effect);
  }
}
