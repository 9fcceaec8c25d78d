package dev.faultline.protocols.blocks.system;

import dev.faultline.check.Invariant;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.network.LinkSettings;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.invariants.BlockInvariants;
import dev.faultline.protocols.blocks.invariants.metadata.MetadataInvariants;
import dev.faultline.protocols.blocks.metrics.BlockStoreDiagnostics;
import dev.faultline.protocols.blocks.metrics.HdfsDifferenceCollector;
import dev.faultline.protocols.blocks.metrics.SafeModeCollector;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a deployment that are the same for a block store alone and under another system. */
public final class BlockStoreComponents {

  private static final Duration LATENCY = Duration.ofMillis(1);

  /** The slowest call of the recovery phase: two batches of the edit log, and a round trip. */
  private static final Duration CALL = Duration.ofMillis(50);

  /** Standbys that poll at the same moment may split the journal nodes, and try again. */
  private static final int FAILOVERS = 16;

  /** Allows for a copy whose source turns out to be corrupt, and for copies that share a disk. */
  private static final int COPY_ATTEMPTS = 4;

  /** With this loss, TCP carries less than a disk even within a data center. */
  private static final double NOTABLE_LOSS = 0.01;

  /** With this latency, the 5 MB that a writer of HDFS keeps in flight carry less than a disk. */
  private static final Duration NOTABLE_LATENCY = Duration.ofMillis(30);

  private BlockStoreComponents() {}

  public static List<Invariant> invariants(BlockStoreClusterSetup cluster) {
    return Stream.concat(
            BlockInvariants.all(cluster).stream(), MetadataInvariants.all(cluster).stream())
        .toList();
  }

  /**
   * Returns how many data nodes may be down while fully replicated blocks stay readable and new
   * ones can be written.
   */
  public static int toleratedDataNodes(BlockStoreClusterSetup cluster) {
    return Math.min(
        cluster.replicas() - 1, cluster.dataNodes().size() - cluster.hdfs().minReplication());
  }

  /** Returns the warning of a cluster that is too small. */
  public static Stream<ConfigProblem> misfits(BlockStoreClusterSetup cluster) {
    return ConfigProblem.warningIf(
        cluster.replicas() < cluster.hdfs().replication(),
        "hdfs.dfs.replication",
        "it exceeds the number of data nodes, so HDFS reports every block as under-replicated; the figures count a block with "
            + NumberFormats.count(cluster.replicas(), "replica")
            + " as complete");
  }

  public static List<DiagnosticCollector> diagnosticCollectors(
      BlockStoreClusterSetup cluster, long durationNanos) {
    return List.of(
        new SafeModeCollector(cluster, durationNanos),
        new HdfsDifferenceCollector(cluster, durationNanos));
  }

  /** Returns the differences from HDFS that follow from the network and the faults alone. */
  public static List<Diagnostic> diagnose(RunSettings run) {
    List<Diagnostic> found = new ArrayList<>();
    if (slowsTcp(run.network().link().latency(), run.network().link().loss())
        || PlannedFaults.of(run).network().anyMatch(BlockStoreComponents::slowsTcp)) {
      found.add(
          BlockStoreDiagnostics.TRANSFER_RATE.of(
              "transfers of blocks keep their rate whatever the latency and loss, which slow TCP down in HDFS, so their times are lower bounds"));
    }
    FaultTargetMatcher nameNodes = FaultTargetMatcher.of(run, BlockStoreServerRoles.NAME_NODES);
    if (PlannedFaults.of(run)
        .effects()
        .anyMatch(fault ->
            fault instanceof Effect.FullDisk(Target target) && nameNodes.mayBeHitBy(target))) {
      found.add(
          BlockStoreDiagnostics.NAME_NODE_DISK
              .of(
                  "a name node continues with a full disk; that of HDFS enters safe mode, and accepts no writes")
              .withSubject("full"));
    }
    if (PlannedFaults.of(run)
        .effects()
        .anyMatch(fault ->
            fault instanceof Effect.Crash(Target target, boolean wipe)
                && wipe
                && nameNodes.mayBeHitBy(target))) {
      found.add(
          BlockStoreDiagnostics.NAME_NODE_DISK
              .of(
                  "a wiped name node recovers from the journal nodes; that of HDFS stays down until it gets an fsimage, and the namespace is lost if no copy is left")
              .withSubject("wipe"));
    }
    return found;
  }

  private static boolean slowsTcp(Effect.Noise noise) {
    return slowsTcp(
        noise.latency().orElse(LinkSettings.CALM.latency()),
        noise.loss().orElse(LinkSettings.CALM.loss()));
  }

  /** Total loss stalls a transfer, as it does in TCP. */
  private static boolean slowsTcp(Distribution latency, Share loss) {
    return loss.value() < 1
        && (loss.value() >= NOTABLE_LOSS
            || latency.sample(RandomValues.atQuantile(0.5)) >= NOTABLE_LATENCY.toNanos());
  }

  public static List<Timeout> timeouts(BlockStoreClusterSetup cluster) {
    return List.of(
        new Timeout(
            "failoverTimeout",
            cluster.config().failoverTimeout(),
            Timeout.Waiting.SERVERS,
            2,
            "no standby can become active"));
  }

  /**
   * Returns limits within which a file of one block is written, and all blocks are repaired even if
   * only one is copied at a time.
   */
  public static Recovery recovery(BlockStoreClusterSetup cluster) {
    return recovery(cluster, 1);
  }

  static Recovery recovery(BlockStoreClusterSetup cluster, long blocksPerWrite) {
    StorageConfig config = cluster.config();
    HdfsConfig hdfs = config.hdfs();
    Duration onDisk = Duration.ofNanos(config.diskBandwidth().nanos(cluster.blockBytes()));
    Duration write = times(onDisk.plus(CALL).multipliedBy(2L * hdfs.replication()), blocksPerWrite);
    Duration bound =
        config
            .failoverTimeout()
            .plus(config.rpcRetry())
            .plus(CALL)
            .multipliedBy(FAILOVERS)
            .plus(config.leaveSafeModeAfter())
            .plus(hdfs.deadAfter())
            .plus(hdfs.recheckInterval())
            .plus(hdfs.socketTimeout().multipliedBy(2L * hdfs.replication()))
            .plus(write);
    Duration retry = hdfs.pendingTimeout().plus(hdfs.pendingCheckPeriod());
    Duration repair =
        onDisk
            .plusNanos(
                config.copyBandwidth().map(limit -> limit.nanos(cluster.blockBytes())).orElse(0L))
            .plus(hdfs.redundancyInterval())
            .plus(hdfs.heartbeatInterval())
            .plus(CALL)
            .multipliedBy(COPY_ATTEMPTS)
            .plus(config.maxCopies().map(retry::dividedBy).orElse(Duration.ZERO))
            .multipliedBy(hdfs.replication());
    int servers =
        cluster.dataNodes().size() + cluster.nameNodes().size() + cluster.journalNodes().size();
    return new Recovery(new Distribution.Constant(LATENCY), bound, servers)
        .withTurn(write)
        .withCatchUp(times(repair, blocksPerWrite))
        .restingWithin(
            bound
                .plus(hdfs.leaseHardLimit())
                .plus(retry.multipliedBy(2L * hdfs.replication()))
                .plus(times(repair, cluster.preloadedBlocks() + 1L)));
  }

  /** Multiplies up to a year, so that sums of the results fit into nanoseconds. */
  private static Duration times(Duration time, long factor) {
    return Collections.min(List.of(time.multipliedBy(factor), Duration.ofDays(365)));
  }
}
