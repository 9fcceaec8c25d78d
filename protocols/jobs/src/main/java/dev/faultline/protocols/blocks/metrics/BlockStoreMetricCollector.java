package dev.faultline.protocols.blocks.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.blocks.BlockFact;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.NodeDeclaredDead;
import dev.faultline.protocols.blocks.BlockFact.PipelineFailed;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicationNeeded;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.history.BlockHistory;
import dev.faultline.protocols.blocks.history.BlockStoreHistory;
import dev.faultline.protocols.blocks.placement.CorrelatedFailureSize;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures repair and loss from the start of the run to the end of the load. The recovery phase
 * does not count, because it restarts dead nodes and lifts the limits of the network.
 */
public final class BlockStoreMetricCollector implements LostWritesMetricCollector {
  private final BlockStoreClusterSetup cluster;
  private final int failures;

  /** Whether the scenario asks about simultaneous failures, which no fault of a run affects. */
  private final boolean showsRisk;

  private final long durationNanos;
  private final BlockStoreHistory history;
  private final NodeAvailability nodes;
  private final BlockRepairTimes repairs;

  /** Taken before the first failure, so that the risk does not depend on how far repair got. */
  private @Nullable PlacementSnapshot snapshot;

  private long bytesCopied;
  private long degradedWrites;
  private boolean sawDamage;

  public BlockStoreMetricCollector(
      BlockStoreClusterSetup cluster,
      Optional<CorrelatedFailureSize> failTogether,
      long durationNanos) {
    int replication = cluster.replicas();
    this.cluster = cluster;
    this.failures =
        failTogether.map(failing -> failing.of(cluster.dataNodes().size())).orElse(replication);
    this.showsRisk =
        failTogether.isPresent()
            || cluster.config().placement() != StorageConfig.DEFAULT.placement();
    this.durationNanos = durationNanos;
    this.history = new BlockStoreHistory(cluster);
    this.nodes = new NodeAvailability(cluster, this::availabilityChanged);
    this.repairs = new BlockRepairTimes(replication, durationNanos);
  }

  @Override
  public List<Metric> metrics() {
    return BlockStoreMetrics.ALL;
  }

  @Override
  public Metric lostWrites() {
    return BlockStoreMetrics.LOST_BLOCKS;
  }

  @Override
  public String writeNoun() {
    return "block";
  }

  @Override
  public Optional<List<Long>> lossTimes() {
    return Optional.of(repairs.lossTimes());
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos
        || !(fact instanceof BlockFact || fact instanceof Crashed || fact instanceof Wiped)) {
      return;
    }
    switch (fact) {
      case ReplicationNeeded change when change.needed() -> repairs.detected(change.block(), time);
      case NodeDeclaredDead dead -> declaredDead(cluster.indexOf(dead.suspect()), time);
      case CopyEnded copy when copy.succeeded() ->
          bytesCopied += copy.block().length() * copy.targets().size();
      case BlockCommitted commit when !history.isReplay(commit) -> {
        degradedWrites += commit.pipeline().size() < cluster.replicas() ? 1 : 0;
        update(history.apply(fact, node), time, time);
      }
      case PipelineFailed failed -> snapshot();
      case ReplicaDamaged damage -> {
        snapshot();
        sawDamage = true;
        update(history.apply(fact, node), damage.atNanos(), time);
      }
      default -> {
        nodes.on(fact, node, time);
        update(history.apply(fact, node), time, time);
      }
    }
  }

  @Override
  public Measurements measure(long endOfRun) {
    long end = Math.min(endOfRun, durationNanos);
    Measurements risk = snapshot().measure(failures);
    List<MetricValue> values = new ArrayList<>(risk.values());
    repairs.values(end).forEach(value -> values.add(allowForSuspects(value)));
    values.add(BlockStoreMetrics.LOST_BLOCKS.exactly(repairs.lostBlocks()));
    values.add(BlockStoreMetrics.DEGRADED_WRITES.exactly(degradedWrites));
    values.add(
        allowForSuspects(
            BlockStoreMetrics.soFar(
                BlockStoreMetrics.BYTES_COPIED, bytesCopied, repairs.isComplete())));
    values.add(
        BlockStoreMetrics.UNDETECTED_CORRUPTION.exactly(
            history.usedBlocks().stream()
                .filter(BlockHistory::exists)
                .mapToInt(block -> block.latentlyCorrupt().length)
                .sum()));
    List<Metric> order = metrics();
    values.sort(Comparator.comparingInt(value -> order.indexOf(value.metric())));
    return new Measurements(
            values, repairs.sawUnderReplication() ? List.of(repairs.chart(end)) : List.of())
        .withDiagnostics(showsRisk ? risk.diagnostics() : List.of())
        .withDiagnostics(causeOfLoss())
        .withDiagnostics(omittedRepairs(end))
        .withInapplicable(inapplicable())
        .withProblems(
            BlockStoreMetrics.LOST_BLOCKS
                .problemIfAny(repairs.lostBlocks(), "block", "lost")
                .stream()
                .toList());
  }

  private List<Diagnostic> omittedRepairs(long end) {
    return repairs.lostBlocks() > 0 && repairs.hasRepairTime(end)
        ? List.of(
            BlockStoreDiagnostics.UNREPAIRED_BLOCKS.of("the repair time omits the lost blocks"))
        : List.of();
  }

  /** Each degraded write can account for one lost block. */
  private List<Diagnostic> causeOfLoss() {
    return repairs.lostBlocks() > 0 && 10 * degradedWrites >= repairs.lostBlocks()
        ? List.of(
            BlockStoreDiagnostics.DEGRADED_WRITES
                .of(
                    "some writes succeeded with fewer replicas than dfs.replication, so fewer lost disks destroy them")
                .withRemedy("raise dfs.namenode.replication.min to fail such writes"))
        : List.of();
  }

  /** A stale node would count from its last heartbeat if a longer run declared it dead. */
  private MetricValue allowForSuspects(MetricValue value) {
    return nodes.hasSuspect() && value.isExact()
        ? value
            .metric()
            .atLeast(value.amount(), "a data node was stale but not yet dead when the load ended")
        : value;
  }

  private List<Metric> inapplicable() {
    List<Metric> unused = new ArrayList<>(showsRisk ? List.of() : BlockStoreMetrics.OF_RISK);
    if (!repairs.sawUnderReplication() && bytesCopied == 0 && !nodes.hasSuspect()) {
      unused.addAll(BlockStoreMetrics.OF_REPAIR);
    }
    if (!repairs.sawSingleReplica()) {
      unused.add(BlockStoreMetrics.SINGLE_REPLICA_TIME);
    }
    if (degradedWrites == 0) {
      unused.add(BlockStoreMetrics.DEGRADED_WRITES);
    }
    if (!repairs.sawMissing()) {
      unused.add(BlockStoreMetrics.MISSING_BLOCKS);
    }
    if (!sawDamage) {
      unused.add(BlockStoreMetrics.UNDETECTED_CORRUPTION);
    }
    return unused;
  }

  private void availabilityChanged(int node, long since, long now) {
    snapshot();
    update(history.blocksEverOn(node), since, now);
  }

  /**
   * The name node then knows even of the blocks that it cannot queue, such as those without a live
   * replica.
   */
  private void declaredDead(int node, long time) {
    for (BlockHistory block : history.blocksEverOn(node)) {
      if (!nodes.isAvailable(node) && DataNodeSets.contains(block.holders(), node)) {
        repairs.detected(block.id(), time);
      }
    }
  }

  private void update(List<BlockHistory> blocks, long since, long now) {
    for (BlockHistory block : blocks) {
      repairs.update(block, nodes::isAvailable, since, now);
    }
  }

  private PlacementSnapshot snapshot() {
    if (snapshot == null) {
      snapshot = new PlacementSnapshot(cluster, history);
    }
    return snapshot;
  }
}
