package dev.faultline.protocols.mapreduce.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.fault.Effect;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.DiskStateAtStart;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.journal.JournalNode;
import dev.faultline.protocols.blocks.namenode.NameNode;
import dev.faultline.protocols.blocks.system.BlockStoreComponents;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobCommitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskCommitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.JobReport;
import dev.faultline.protocols.mapreduce.MapReduceMessage.LaunchMaster;
import dev.faultline.protocols.mapreduce.MapReduceMessage.StopMaster;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Storage;
import dev.faultline.protocols.mapreduce.client.JobClient;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceServerRoles;
import dev.faultline.protocols.mapreduce.invariants.MapReduceInvariants;
import dev.faultline.protocols.mapreduce.manager.MasterExitListener;
import dev.faultline.protocols.mapreduce.manager.ResourceManager;
import dev.faultline.protocols.mapreduce.master.JobMasterHost;
import dev.faultline.protocols.mapreduce.metrics.HadoopDifferenceCollector;
import dev.faultline.protocols.mapreduce.metrics.JobMetricCollector;
import dev.faultline.protocols.mapreduce.metrics.MapReduceDiagnostics;
import dev.faultline.protocols.mapreduce.worker.WorkerNode;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.trace.Fact;
import dev.faultline.values.DataSize;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A MapReduce cluster with its block store. It assumes no timing, and only workers may lose their
 * disks.
 */
record MapReduceDeployment(DeploymentSpec<MapReduceMessage> spec, MapReduceClusterSetup cluster)
    implements DeclaredDeployment<MapReduceMessage>, MetricCollector.Provider, DiagnosticProvider {
  /** The default time after which YARN's container tokens expire. */
  private static final Duration CONTAINER_TOKEN_LIFETIME = Duration.ofMinutes(10);

  static MapReduceDeployment of(MapReduceClusterSetup cluster) {
    BlockStoreClusterSetup storage = cluster.storage();
    DeploymentSpec<MapReduceMessage> spec =
        roles(cluster)
            .client(context -> new JobClient(context, cluster))
            .format((server, disk) -> DiskStateAtStart.format(disk))
            .leaders(cluster.masterHosts())
            .contended()
            .guarantees()
            .invariants(() ->
                Stream.concat(
                        MapReduceInvariants.all(cluster).stream(),
                        BlockStoreComponents.invariants(storage).stream())
                    .toList())
            .timeouts(BlockStoreComponents.timeouts(storage))
            .timeouts(
                List.of(
                    new Timeout(
                        "hadoop." + HadoopConfig.FETCH_TIMEOUT,
                        cluster.hadoop().fetchTimeout(),
                        Timeout.Waiting.SERVERS,
                        2,
                        "fetches of map outputs fail")))
            .invariants(() ->
                List.of(
                    new SyncBeforeAckInvariant(
                        MapReduceProtocol.NAME,
                        List.of(
                            LaunchMaster.class,
                            StopMaster.class,
                            JobReport.class,
                            MasterStarted.class))))
            .recovery(() -> MapReduceRecoveryTimeBounds.of(cluster))
            .mustSee("output-read", OutputRead.class)
            .maySee("master-lost", MasterLost.class)
            .maySee("task-recovered", TaskRecovered.class)
            .maySee("worker-lost", WorkerLost.class)
            .maySee("job-failed", JobFailed.class)
            .goal(goal("backup-started", AttemptScheduled.class, AttemptScheduled::backup))
            .goal(
                goal(
                    "attempt-timed-out",
                    AttemptEnded.class,
                    ended -> ended.outcome() == AttemptOutcome.TIMED_OUT))
            .goal(
                goal(
                    "attempt-preempted",
                    AttemptEnded.class,
                    ended -> ended.outcome() == AttemptOutcome.PREEMPTED))
            .goal(
                goal("too-many-fetch-failures", OutputLost.class, lost -> lost.fetchFailures() > 0))
            .goal(goal("task-already-committed", TaskCommitted.class, commit -> !commit.renamed()))
            .goal(goal("job-already-committed", JobCommitted.class, commit -> !commit.renamed()));
    return new MapReduceDeployment(spec, cluster);
  }

  private static DeploymentSpec<MapReduceMessage> roles(MapReduceClusterSetup cluster) {
    BlockStoreClusterSetup storage = cluster.storage();
    return new DeploymentSpec<MapReduceMessage>(MapReduceProtocol.NAME)
        .role(
            MapReduceServerRoles.WORKERS.name(),
            cluster.workers(),
            BlockStoreComponents.toleratedDataNodes(storage),
            context -> new WorkerNode(context, cluster))
        .role(
            MapReduceServerRoles.MASTERS.name(),
            cluster.masterHosts(),
            cluster.masterHosts().size() - 1,
            context -> new JobMasterHost(context, cluster))
        .role(
            MapReduceServerRoles.RESOURCE_MANAGERS.name(),
            List.of(cluster.resourceManager()),
            0,
            context -> new MasterExitListener(new ResourceManager(context, cluster)))
        .role(
            BlockStoreServerRoles.NAME_NODES.name(),
            storage.nameNodes(),
            storage.nameNodes().size() - 1,
            context ->
                new EmbeddedBlockStoreNode(new NameNode(context.embed(Storage::new), storage)))
        .role(
            BlockStoreServerRoles.JOURNAL_NODES.name(),
            storage.journalNodes(),
            (storage.journalNodes().size() - 1) / 2,
            context ->
                new EmbeddedBlockStoreNode(new JournalNode(context.embed(Storage::new), storage)));
  }

  private static <F extends Fact> Supplier<Sometimes> goal(
      String name, Class<F> fact, Predicate<F> condition) {
    return () ->
        new FactCoverageGoal<>(MapReduceProtocol.NAME + "/" + name, false, fact, condition);
  }

  @Override
  public FaultBudget budget() {
    FaultBudget declared = DeclaredDeployment.super.budget();
    return new FaultBudget(
        declared.stopped(), cluster.storage().replicas() - 1, declared.clocks(), false);
  }

  @Override
  public FaultBudget budget(String group) {
    FaultBudget declared = DeclaredDeployment.super.budget(group);
    return group.equals(MapReduceServerRoles.WORKERS.name())
        ? declared
        : new FaultBudget(declared.stopped(), 0, declared.clocks(), false);
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return cluster.storage().initialPlacement(topology);
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    long read = cluster.plan().inputBlocks() * cluster.storage().blockBytes();
    Stream<ConfigProblem> rounded =
        cluster.config().job().input().stream()
            .filter(stated -> stated.bytes() != read)
            .map(stated ->
                new ConfigProblem(
                    "job.input",
                    "it is rounded up to whole blocks, so the job reads " + new DataSize(read),
                    false));
    return Stream.of(
            DeclaredDeployment.super.misfits(run).stream(),
            rounded,
            silentTasks(),
            BlockStoreComponents.misfits(cluster.storage()))
        .flatMap(misfits -> misfits)
        .toList();
  }

  private static Stream<Diagnostic> wrongClocks(RunSettings run) {
    return PlannedFaults.of(run)
        .effects()
        .filter(fault ->
            fault instanceof Effect.ClockJump jump
                && jump.by().abs().compareTo(CONTAINER_TOKEN_LIFETIME) >= 0)
        .limit(1)
        .map(fault ->
            MapReduceDiagnostics.CLOCK.of(
                "a wrong clock does no harm; YARN starts no container on a node that is 10 min ahead of the resource manager"));
  }

  private Stream<ConfigProblem> silentTasks() {
    Duration timeout = cluster.hadoop().taskTimeout();
    return cluster.plan().stages().stream()
        .filter(stage -> timeout.isPositive() && !stage.reportsProgress())
        .filter(stage -> stage.longestSilentNanos() > timeout.toNanos())
        .map(stage ->
            new ConfigProblem(
                "hadoop." + HadoopConfig.TASK_TIMEOUT,
                "it is "
                    + Durations.words(timeout)
                    + ", but a task of the stage "
                    + stage.name()
                    + " reports no progress for "
                    + Durations.words(Duration.ofNanos(stage.longestSilentNanos()))
                    + ", so its attempts time out",
                false));
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return Stream.concat(BlockStoreComponents.diagnose(run).stream(), wrongClocks(run)).toList();
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return Stream.concat(
            Stream.of(new HadoopDifferenceCollector(cluster, durationNanos)),
            BlockStoreComponents.diagnosticCollectors(cluster.storage(), durationNanos).stream())
        .toList();
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new JobMetricCollector(cluster, warmUpNanos, durationNanos));
  }
}
