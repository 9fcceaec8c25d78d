package dev.faultline.campaign.swarm;

import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.EventOccurred;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.FaultRule.Trigger;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Draws when and for how long a recurring fault is injected: short ones often, long ones rarely.
 */
final class FaultScheduleGenerator {
  private static final double MIN_BRIEF_NANOS = 1e4;
  private static final double MAX_BRIEF_NANOS = 5e6;
  private static final List<Integer> WIDTHS = List.of(1, 2, 10);

  /** The shortest interval between two injections, unless the protocol's timeouts are short. */
  private static final double MIN_INTERVAL_NANOS = 2e7;

  private static final double MAX_BRIEF_INTERVAL_NANOS = 1e9;

  /** A trigger that injects with a higher probability always leaves a fault-free gap afterwards. */
  private static final double NEARLY_ALWAYS = 0.2;

  /** The most injections of one fault in a run. More make runs slow and find few more bugs. */
  private static final int MAX_INJECTIONS = 400;

  /**
   * The upper limit on the number of restarts that one recurring fault causes, multiplied by the
   * run's number of operations. Each restart replays a log that grows with them.
   */
  private static final double MAX_REPLAY_COST = 250_000;

  /** The rate that is assumed at least, because a log can also grow without operations. */
  private static final double MIN_OPERATIONS_PER_SECOND = 50;

  private static final int MIN_RESTART_LIMIT = 25;

  private static final Set<FaultKind> RESTARTING =
      Set.of(FaultKind.CRASH, FaultKind.KILL, FaultKind.STOP, FaultKind.UPGRADE);

  private final FaultGenerationContext scene;
  private final DefaultFuzzRanges usual;
  private final Duration from;
  private final SeededRandom random;
  private final boolean brief;
  private final double minInterval;

  /**
   * Creates the generator for one recurring fault, which starts no earlier than {@code from}.
   *
   * @param load the rate of the workload, if it has one
   */
  FaultScheduleGenerator(
      FaultGenerationContext scene,
      Optional<Rate> load,
      DefaultFuzzRanges usual,
      Duration from,
      FaultKind kind,
      SeededRandom random) {
    this.scene = scene;
    this.usual = usual;
    this.from = from;
    this.random = random;
    this.brief = random.at("brief").chance(FaultDescriptors.of(kind).brief());
    this.minInterval = minIntervalNanos(kind, scene.duration(), load);
  }

  /** Returns the shortest mean time between two injections that a run of this length can afford. */
  static double minIntervalNanos(FaultKind kind, Duration length, Optional<Rate> load) {
    return length.toNanos()
        / (RESTARTING.contains(kind) ? maxRestarts(length, load) : MAX_INJECTIONS);
  }

  private static double maxRestarts(Duration length, Optional<Rate> load) {
    double perSecond = Math.max(MIN_OPERATIONS_PER_SECOND, load.map(Rate::perSecond).orElse(0.0));
    double operations = perSecond * length.toNanos() / 1e9;
    return Math.clamp(MAX_REPLAY_COST / operations, MIN_RESTART_LIMIT, MAX_INJECTIONS);
  }

  DurationRange duration() {
    double longest = scene.duration().toNanos() / 2.0;
    SeededRandom own = random.at("for");
    double least =
        brief
            ? own.logUniform(MIN_BRIEF_NANOS, MAX_BRIEF_NANOS)
            : own.logUniform(MAX_BRIEF_NANOS, longest);
    double most = least * random.at("width").pick(WIDTHS);
    return new DurationRange(ValueRangeSampler.duration(least), ValueRangeSampler.duration(most));
  }

  Schedule schedule() {
    return switch (random.at("when").between(0, 9)) {
      case 0 -> every();
      case 1, 2, 3 -> random();
      case 4, 5 -> each(new DiskReached(point(), triggerServer()));
      default -> scene.facts().isEmpty() ? random() : each(fact());
    };
  }

  private Schedule every() {
    return new Every(ValueRangeSampler.duration(intervalNanos()), from, Optional.empty());
  }

  private Schedule random() {
    Rate rate = new Rate(ValueRangeSampler.rounded(1e9 / intervalNanos()));
    Duration stability = random.at("stable").chance(0.5) ? stability() : Duration.ZERO;
    return new AtRandom(rate, stability, from, Optional.empty());
  }

  private double intervalNanos() {
    double longest = brief ? MAX_BRIEF_INTERVAL_NANOS : 3.0 * scene.duration().toNanos();
    double shortest = Math.min(MIN_INTERVAL_NANOS, usual.timeScaleNanos() / 10);
    return Math.max(minInterval, random.at("wait").logUniform(shortest, longest));
  }

  private Schedule each(Trigger trigger) {
    double chance = Math.min(1, random.at("chance").logUniform(0.03, 5));
    boolean stable = chance > NEARLY_ALWAYS || random.at("stable").chance(0.5);
    return new Each(
        trigger,
        new Share(ValueRangeSampler.rounded(chance)),
        ValueRangeSampler.duration(
            Math.max(minInterval, stable ? (double) stability().toNanos() : 0)),
        from,
        Optional.empty());
  }

  private Duration stability() {
    return usual.drawn(0.01, 3, random.at("stability"));
  }

  /**
   * Draws the only server whose events may trigger the fault; half of the time it is empty, which
   * means any server. A fault that hits every participant of a message exchange would leave no
   * server with a conflicting view.
   */
  private Optional<NodeId> triggerServer() {
    return random.at("anyone").chance(0.5)
        ? Optional.empty()
        : Optional.of(random.at("only").pick(scene.servers()));
  }

  private DiskPoint point() {
    return random.at("point").pick(List.of(DiskPoint.values()));
  }

  private EventOccurred fact() {
    Duration most =
        random.at("later").chance(0.5) ? usual.drawn(1e-4, 1, random.at("after")) : Duration.ZERO;
    Duration least = random.at("exactly").chance(0.5) ? most : Duration.ZERO;
    String fact = random.at("fact").pick(scene.facts());
    return new EventOccurred(
        new FactTrigger(fact), triggerServer(), new DurationRange(least, most));
  }
}
