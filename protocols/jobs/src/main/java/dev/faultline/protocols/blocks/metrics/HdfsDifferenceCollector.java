package dev.faultline.protocols.blocks.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.DataNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.MetadataFact.BatchDelayed;
import dev.faultline.protocols.blocks.MetadataFact.LeaseExpired;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Names the differences from HDFS that can make a run's result too optimistic. */
public final class HdfsDifferenceCollector implements DiagnosticCollector {
  /** The default of {@code dfs.qjournal.write-txns.timeout.ms}. */
  private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(20);

  /** About how long the 15 attempts of {@code dfs.client.failover.max.attempts} take. */
  private static final Duration CLIENT_FAILOVER_TIME = Duration.ofMinutes(3);

  /** About how long Linux leaves written pages unsynced. */
  private static final long WRITEBACK_NANOS = Duration.ofSeconds(30).toNanos();

  /** The default of {@code dfs.block.scanner.volume.bytes.per.second}. */
  private static final double SCANNER_BYTES_PER_SECOND = 1 << 20;

  private static final Diagnostic FAILOVER =
      BlockStoreDiagnostics.FAILOVER_TIME.of(
          "the failover took failoverTimeout; HDFS needs a few seconds if only the process died, but waits for fencing, 45 s or more, if the name node hangs or its host is down");
  private static final Diagnostic NAME_NODE_RESTART =
      BlockStoreDiagnostics.NAME_NODE_RESTART.of(
          "the restarted name node took no time to load its image and block reports; in HDFS that time grows with the number of blocks");
  private static final Diagnostic ONLY_NAME_NODE =
      BlockStoreDiagnostics.WAITING_CLIENTS.of(
          "clients waited for the only name node; those of HDFS fail at once if their connection is refused, and their writes fail in safe mode");
  private static final Diagnostic CLIENTS_GIVE_UP =
      BlockStoreDiagnostics.WAITING_CLIENTS.of(
          "clients waited 3 min or more for an active name node; those of HDFS give up after 15 attempts (dfs.client.failover.max.attempts), which take about that long if they are refused");
  private static final Diagnostic JOURNAL_QUORUM =
      BlockStoreDiagnostics.JOURNAL_TIMEOUT.of(
          "the name node resumed after 20 s or more without a quorum of journal nodes; that of HDFS exits, and must be restarted");
  private static final Diagnostic UNSYNCED_REPLICAS =
      BlockStoreDiagnostics.UNSYNCED_REPLICAS.of(
          "replicas were synced before the data nodes went down; HDFS does that only with dfs.datanode.synconclose, so a power failure can lose its latest blocks");
  private static final Diagnostic LEASE_RECOVERY =
      BlockStoreDiagnostics.LEASE_RECOVERY.of(
          "an append took over an expired lease at once; if a block is open, HDFS fails that call and starts to recover the block, so only a later attempt succeeds");
  private static final Diagnostic SCANNER_RATE =
      BlockStoreDiagnostics.SCANNER_RATE.of(
          "the block scanner read faster than HDFS's limit of 1 MiB/s for each disk, so HDFS would find corruption later");

  private final BlockStoreClusterSetup cluster;
  private final long durationNanos;
  private final Set<Diagnostic> found = new LinkedHashSet<>();
  private final BitSet dataNodesDown = new BitSet();

  private NodeId active;
  private long activeCrashedAt = Long.MAX_VALUE;
  private long lastWriteAt = -WRITEBACK_NANOS;

  public HdfsDifferenceCollector(BlockStoreClusterSetup cluster, long durationNanos) {
    this.cluster = cluster;
    this.durationNanos = durationNanos;
    this.active = cluster.nameNodes().getFirst();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        BecameActive.class,
        NameNodeStarted.class,
        BatchDelayed.class,
        BlockAcknowledged.class,
        DataNodeStarted.class,
        Crashed.class,
        LeaseExpired.class,
        CorruptionFound.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case BatchDelayed(long nanos) when nanos >= JOURNAL_TIMEOUT.toNanos() ->
          found.add(JOURNAL_QUORUM);
      case BlockAcknowledged written -> lastWriteAt = time;
      case BecameActive(long term) when term > BlockStoreClusterSetup.FIRST_EPOCH ->
          tookOver(node, time);
      case Crashed() when node.equals(active) -> activeCrashedAt = Math.min(activeCrashedAt, time);
      case NameNodeStarted(boolean safeMode) when safeMode -> found.add(NAME_NODE_RESTART);
      case DataNodeStarted started -> dataNodesDown.clear(cluster.indexOf(node));
      case Crashed() when cluster.indexOf(node) != PlacementPolicy.NONE ->
          dataNodeCrashed(cluster.indexOf(node), time);
      case LeaseExpired expired when !expired.hardLimit() -> found.add(LEASE_RECOVERY);
      case CorruptionFound corruption when corruption.byScanner() && exceedsScannerRate() ->
          found.add(SCANNER_RATE);
      default -> {}
    }
  }

  private void tookOver(NodeId nameNode, long time) {
    if (cluster.nameNodes().size() == 1) {
      found.add(ONLY_NAME_NODE);
    } else if (time - activeCrashedAt >= CLIENT_FAILOVER_TIME.toNanos()) {
      found.add(CLIENTS_GIVE_UP);
    } else {
      found.add(FAILOVER);
    }
    active = nameNode;
    activeCrashedAt = Long.MAX_VALUE;
  }

  private void dataNodeCrashed(int dataNode, long time) {
    dataNodesDown.set(dataNode);
    if (dataNodesDown.cardinality() >= cluster.replicas() && time - lastWriteAt < WRITEBACK_NANOS) {
      found.add(UNSYNCED_REPLICAS);
    }
  }

  private boolean exceedsScannerRate() {
    double bytesPerNode =
        (double) cluster.preloadedBlocks()
            * cluster.blockBytes()
            * cluster.replicas()
            / cluster.dataNodes().size();
    return bytesPerNode > SCANNER_BYTES_PER_SECOND * cluster.hdfs().scanPeriod().toMillis() / 1e3;
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return List.copyOf(found);
  }
}
