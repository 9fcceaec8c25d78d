package dev.faultline.protocols.blocks.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.protocols.blocks.BlockFact.BecameStandby;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.NodeDeclaredDead;
import dev.faultline.protocols.blocks.BlockFact.PipelineRecovered;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.DiskStateAtStart;
import dev.faultline.protocols.blocks.MetadataFact.LeaseExpired;
import dev.faultline.protocols.blocks.MetadataFact.PromiseSynced;
import dev.faultline.protocols.blocks.config.BlockStoreConfig;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.datanode.DataNode;
import dev.faultline.protocols.blocks.files.FileClient;
import dev.faultline.protocols.blocks.invariants.metadata.MetadataInvariants;
import dev.faultline.protocols.blocks.journal.JournalNode;
import dev.faultline.protocols.blocks.metrics.BlockStoreMetricCollector;
import dev.faultline.protocols.blocks.namenode.NameNode;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A block store with its own clients. It assumes no timing. Data nodes and name nodes may lose
 * their disks, and journal nodes may not.
 */
record BlockStoreDeployment(
    DeploymentSpec<BlockMessage> spec, BlockStoreClusterSetup cluster, BlockStoreConfig config)
    implements DeclaredDeployment<BlockMessage>, MetricCollector.Provider, DiagnosticProvider {

  static BlockStoreDeployment of(BlockStoreClusterSetup cluster, BlockStoreConfig config) {
    DeploymentSpec<BlockMessage> spec =
        new DeploymentSpec<BlockMessage>(BlockStoreProtocol.NAME)
            .role(
                BlockStoreServerRoles.DATA_NODES.name(),
                cluster.dataNodes(),
                BlockStoreComponents.toleratedDataNodes(cluster),
                context -> new DataNode(context, cluster))
            .role(
                BlockStoreServerRoles.NAME_NODES.name(),
                cluster.nameNodes(),
                cluster.nameNodes().size() - 1,
                context -> new NameNode(context, cluster))
            .role(
                BlockStoreServerRoles.JOURNAL_NODES.name(),
                cluster.journalNodes(),
                (cluster.journalNodes().size() - 1) / 2,
                context -> new JournalNode(context, cluster))
            .client(context -> new FileClient(context, cluster, config))
            .format((server, disk) -> DiskStateAtStart.format(disk))
            .leaders(cluster.nameNodes())
            .contended()
            .guarantees()
            .invariants(() -> BlockStoreComponents.invariants(cluster))
            .invariants(() -> List.of(MetadataInvariants.leasesEnd(cluster)))
            .timeouts(BlockStoreComponents.timeouts(cluster))
            .recovery(() ->
                BlockStoreComponents.recovery(
                    cluster, Math.ceilDiv(config.fileSize().bytes(), cluster.blockBytes())))
            .mustSee("block-written", BlockAcknowledged.class)
            .maySee("block-read", BlockRead.class)
            .maySee("pipeline-recovered", PipelineRecovered.class)
            .maySee("lease-expired", LeaseExpired.class)
            .maySee("node-declared-dead", NodeDeclaredDead.class)
            .maySee("block-copied", CopyEnded.class)
            .maySee("excess-deleted", ExcessChosen.class)
            .maySee("corruption-found", CorruptionFound.class)
            .maySee("new-epoch", PromiseSynced.class)
            .maySee("active-deposed", BecameStandby.class)
            .maySee("safe-mode-left", SafeModeLeft.class);
    return new BlockStoreDeployment(spec, cluster, config);
  }

  /**
   * A fully replicated block survives these wipes. A degraded write may not, as in HDFS, so the
   * invariant {@code durability} goes by the replicas that each write had.
   */
  @Override
  public FaultBudget budget() {
    FaultBudget declared = DeclaredDeployment.super.budget();
    int redundant = cluster.replicas() - 1;
    return new FaultBudget(declared.stopped(), redundant, declared.clocks(), redundant > 0);
  }

  @Override
  public FaultBudget budget(String group) {
    FaultBudget declared = DeclaredDeployment.super.budget(group);
    return group.equals(BlockStoreServerRoles.JOURNAL_NODES.name())
        ? new FaultBudget(declared.stopped(), 0, declared.clocks(), false)
        : declared;
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    boolean fetches = BlockStoreProtocol.performs(run, "fetch") && config.preloadedBlocks() > 0;
    return Stream.of(
            DeclaredDeployment.super.misfits(run).stream(),
            BlockStoreComponents.misfits(cluster),
            fetches
                ? outlastsTimeout("hdfs.dfs.blocksize", cluster.blockBytes(), run)
                : Stream.<ConfigProblem>empty(),
            BlockStoreProtocol.performs(run, "write")
                ? outlastsTimeout("fileSize", config.fileSize().bytes(), run)
                : Stream.<ConfigProblem>empty())
        .flatMap(misfits -> misfits)
        .toList();
  }

  private Stream<ConfigProblem> outlastsTimeout(String setting, long bytes, RunSettings run) {
    Duration transfer = Duration.ofNanos(cluster.config().diskBandwidth().nanos(bytes));
    return run.workload().stream()
        .filter(load -> load.timeout().compareTo(transfer) <= 0)
        .map(load ->
            new ConfigProblem(
                setting,
                "it takes "
                    + Durations.words(transfer)
                    + " at diskBandwidth, so such operations time out; raise workload.timeout, which is "
                    + Durations.format(load.timeout()),
                false));
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return cluster.initialPlacement(topology);
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return BlockStoreComponents.diagnose(run);
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return BlockStoreComponents.diagnosticCollectors(cluster, durationNanos);
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new BlockStoreMetricCollector(cluster, config.failTogether(), durationNanos));
  }
}
