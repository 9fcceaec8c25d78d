package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.RandomValues;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.Hash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Starts the partitions of one {@link PartitionNemesis}, one after another. */
final class PartitionNemesisScheduler {
  private static final long MILLISECOND = 1_000_000;

  private final FaultInjector injector;
  private final Engine engine;
  private final Cluster cluster;
  private final Choices choices;
  private final FaultAction action;
  private final PartitionNemesis nemesis;
  private long rounds;
  private int cuts;

  PartitionNemesisScheduler(
      FaultInjector injector,
      Engine engine,
      FaultTargetResolver targets,
      FaultAction action,
      PartitionNemesis nemesis) {
    this.injector = injector;
    this.engine = engine;
    this.cluster = targets.cluster();
    this.choices = targets.choices();
    this.action = action;
    this.nemesis = nemesis;
  }

  /** Starts the first partition now; none lasts beyond {@code until}, when {@code over} runs. */
  void begin(long until, Runnable over) {
    // Start 1 ns after a sync trigger: a replay would run a fault of that instant before the sync.
    long start = engine.now() + (action.start() instanceof StartCondition.OnDisk ? 1 : 0);
    injector.at(start, () -> partition(until));
    injector.at(until, over);
  }

  private void partition(long until) {
    rounds++;
    long now = engine.now();
    long healed = Math.min(until, now + drawInterval(0));
    SeededRandom random = SeededRandom.of(FaultKind.PARTITION_NEMESIS.word(), bits(1));
    JepsenPartitions shape = random.at("shape").pick(shapes());
    for (Cut cut : shape.draw(cluster.members(), random.at("order"))) {
      injector.begin(
          new FaultAction(
              FaultInjector.turnId(action.id(), ++cuts),
              new StartCondition.At(Duration.ofNanos(now)),
              Optional.of(Duration.ofNanos(healed - now)),
              new Effect.Partition(cut)),
          0,
          null);
    }
    long next = healed + drawInterval(2);
    if (next < until) {
      injector.at(next, () -> partition(until));
    } else if (cuts == 0) {
      injector.skip(
          action,
          cluster.members().size() < 2
              ? "a partition needs at least two servers"
              : "the shapes that were drawn need more servers");
    }
  }

  /** Between two or three servers, some shapes would cut no link. */
  private List<JepsenPartitions> shapes() {
    List<JepsenPartitions> all = List.of(JepsenPartitions.values());
    return JepsenPartitions.thatCut(all, cluster.members());
  }

  /** Returns whole milliseconds, uniformly distributed up to twice the mean. */
  private long drawInterval(long ordinal) {
    double millis = 2.0 * nemesis.interval().toNanos() / MILLISECOND;
    return (1 + (long) (millis * RandomValues.unit(bits(ordinal)))) * MILLISECOND;
  }

  private long bits(long ordinal) {
    return choices.bits(Decision.FAULT, Hash.of(action.id()), rounds, ordinal);
  }
}
