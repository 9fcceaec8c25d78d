package dev.faultline.protocols.blocks.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.blocks.history.BlockHistory;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** How long blocks lack replicas: first unnoticed by the name node, and then under repair. */
final class BlockRepairTimes {
  private final int replication;
  private final BlockStateDurations underReplicated;
  private final BlockStateDurations undetected;
  private final BlockStateDurations repairing;
  private final BlockStateDurations belowTwo;
  private final BlockStateDurations missing;

  /** When each lost block lost its last replica. */
  private final Map<Integer, Long> lost = new TreeMap<>();

  BlockRepairTimes(int replication, long durationNanos) {
    this.replication = replication;
    underReplicated = new BlockStateDurations(durationNanos);
    undetected = new BlockStateDurations(durationNanos);
    repairing = new BlockStateDurations(durationNanos);
    belowTwo = new BlockStateDurations(durationNanos);
    missing = new BlockStateDurations(durationNanos);
  }

  /** Records a block's state after a change that happened at {@code since}. */
  void update(BlockHistory block, IntPredicate isAvailable, long since, long now) {
    int id = block.id();
    int[] holders = block.holders();
    int live = DataNodeSets.filter(holders, isAvailable).length;
    if (block.exists() && holders.length == 0) {
      lost.putIfAbsent(id, since);
    } else if (block.exists()) {
      // A copy in flight can bring a block back.
      lost.remove(id);
    }
    boolean needsRepair = holders.length > 0 && live < replication;
    if (!needsRepair) {
      undetected.discard(id, now);
      if (holders.length > 0) {
        repairing.end(id, now);
      } else {
        repairing.discard(id, now);
      }
    } else if (!underReplicated.contains(id)) {
      undetected.set(id, true, since, now);
    }
    underReplicated.set(id, needsRepair, since, now);
    belowTwo.set(id, needsRepair && live < 2, since, now);
    missing.set(id, block.exists() && live == 0, since, now);
  }

  void detected(int block, long now) {
    if (undetected.contains(block)) {
      undetected.end(block, now);
      repairing.set(block, true, now, now);
    }
  }

  boolean isComplete() {
    return underReplicated.isEmpty();
  }

  boolean hasRepairTime(long end) {
    return repairing.longest(end).isPresent();
  }

  boolean sawUnderReplication() {
    return underReplicated.peak() > 0 || sawMissing();
  }

  boolean sawSingleReplica() {
    return belowTwo.peak() > 0;
  }

  boolean sawMissing() {
    return missing.peak() > 0;
  }

  int lostBlocks() {
    return lost.size();
  }

  List<Long> lossTimes() {
    return List.copyOf(lost.values());
  }

  List<MetricValue> values(long end) {
    return List.of(
        phase(BlockStoreMetrics.REPAIR_TIME, repairing.longest(end), isComplete()),
        phase(BlockStoreMetrics.DETECTION_TIME, undetected.longest(end), undetected.isEmpty()),
        BlockStoreMetrics.soFar(
            BlockStoreMetrics.UNDER_REPLICATED_TIME,
            underReplicated.longest(end).orElse(0),
            isComplete()),
        BlockStoreMetrics.soFar(
            BlockStoreMetrics.SINGLE_REPLICA_TIME,
            belowTwo.longest(end).orElse(0),
            belowTwo.isEmpty()),
        BlockStoreMetrics.UNDER_REPLICATED_BLOCKS.exactly(underReplicated.peak()),
        BlockStoreMetrics.MISSING_BLOCKS.exactly(missing.peak()));
  }

  Panel chart(long end) {
    List<Panel.Line> lines =
        new ArrayList<>(
            List.of(
                underReplicated.line("under-replicated", end),
                repairing.line("known to the name node", end)));
    if (sawSingleReplica()) {
      lines.add(belowTwo.line("below two replicas", end));
    }
    if (sawMissing()) {
      lines.add(missing.line("missing", end));
    }
    return new Panel.TimeSeries("Under-replicated blocks", MetricUnit.COUNT, lines);
  }

  private static MetricValue phase(Metric figure, OptionalLong longest, boolean isFinal) {
    return longest.isPresent()
        ? BlockStoreMetrics.soFar(figure, longest.getAsLong(), isFinal)
        : figure.unmeasured("the name node repaired no block");
  }
}
