package dev.faultline.fault;

import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Alternates between a partition of one of the {@link JepsenPartitions} and a healed network, as
 * the partition package of {@code jepsen.nemesis.combined} does. Each partition is injected and
 * recorded as a separate fault.
 */
public record PartitionNemesis(
    @About("The mean length of a partition, and of the time between two.") Duration interval)
    implements Effect {

  public PartitionNemesis {
    Require.atLeast(Duration.ofMillis(1), "interval", interval);
    Require.withinADay("interval", interval);
  }

  /**
   * Returns partitions that stand for the drawn shapes before a run. The first cuts off as many of
   * the members as the worst shape.
   */
  public List<Effect> partitions(int members) {
    // The ring of three works in one direction only, so no two of them can exchange messages.
    Effect worst =
        new Effect.Partition(
            members == 3
                ? new Cut.Isolate(new Target.RandomNodes(2))
                : new Cut.Split(new Target.RandomNodes(Math.max(1, members / 2))));
    return members < 3 ? List.of(worst) : List.of(worst, new Effect.Partition(new Cut.Ring()));
  }

  /** Returns how long one partition can be if the nemesis lasts for the given time. */
  public DurationRange lengths(Optional<DurationRange> duration) {
    // Lengths are drawn in whole milliseconds, and the end of the nemesis cuts the last one short.
    Duration longest = Duration.ofMillis(Math.ceilDiv(2 * interval.toNanos(), 1_000_000));
    return new DurationRange(
        Duration.ZERO,
        duration.map(DurationRange::max).filter(end -> end.compareTo(longest) < 0).orElse(longest));
  }

  @Override
  public FaultKind kind() {
    return FaultKind.PARTITION_NEMESIS;
  }

  @Override
  public String label(String names) {
    return "random partitions";
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    throw new IllegalStateException(
        "a partition nemesis must be expanded by the fault injector, not applied directly");
  }
}
