package dev.faultline.protocols.mapreduce.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.metrics.BlockStoreDiagnostics;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceRules;
import dev.faultline.protocols.mapreduce.client.JobsService;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceServerRoles;
import dev.faultline.protocols.mapreduce.flawed.MapReduceFlaws;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.JobRegistry;
import dev.faultline.protocols.mapreduce.job.MapReduceJob;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.protocols.mapreduce.metrics.MapReduceDiagnostics;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.simulation.loading.Extensible;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code mapreduce}. */
@BuiltInProtocol(MapReduceProtocol.NAME)
public final class MapReduceProtocol extends DeclaredProtocol<MapReduceConfig>
    implements Protocol<MapReduceConfig>, Extensible<MapReduceJob>, ModelScope.Provider {
  static final String NAME = "mapreduce";

  private final JobRegistry jobs;

  public MapReduceProtocol() {
    this(List.of());
  }

  private MapReduceProtocol(List<MapReduceJob> custom) {
    super(
        MapReduceFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "Batch jobs on a block store, with locality, backup tasks, recomputation and atomic commit (after Dean and Ghemawat, 2004, and Hadoop).")
                .services(JobsService.NAME)
                .tiers(
                    MapReduceServerRoles.WORKERS,
                    MapReduceServerRoles.MASTERS,
                    MapReduceServerRoles.RESOURCE_MANAGERS,
                    BlockStoreServerRoles.NAME_NODES,
                    BlockStoreServerRoles.JOURNAL_NODES)
                .tierAlias(BlockStoreServerRoles.DATA_NODES.name(), MapReduceServerRoles.WORKERS)
                .tierAlias("nodemanagers", MapReduceServerRoles.WORKERS)
                .tierAlias("applicationmasters", MapReduceServerRoles.MASTERS)));
    this.jobs = new JobRegistry(custom);
  }

  @Override
  public Class<MapReduceJob> extensionPoint() {
    return MapReduceJob.class;
  }

  @Override
  public Protocol<?> extendedBy(List<MapReduceJob> extensions) {
    return new MapReduceProtocol(extensions);
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Hadoop MapReduce on YARN and HDFS",
        List.of(
            "locality and slots",
            "the shuffle",
            "speculation",
            "retries, expiry and recomputation",
            "restarts of the job master",
            "the commit of output"),
        List.of(
            "concurrent jobs",
            "memory",
            "container start-up",
            "sorting and spills",
            "Spark's caching and pipelining",
            "partitions of different sizes",
            "blacklisting and health checks of workers",
            "a standby resource manager"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(MapReduceDiagnostics.class, BlockStoreDiagnostics.class);
  }

  @Override
  public MapReduceConfig defaults() {
    return MapReduceConfig.DEFAULT;
  }

  @Override
  public void check(MapReduceConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(MapReduceConfig config, MapReduceConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change the settings of a MapReduce cluster: all its nodes run the same job");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(MapReduceConfig config, RunSettings run) {
    JobPlan plan = plan(config, run.nodes(), new MapReduceRules());
    boolean shuffles =
        plan.stages().stream().anyMatch(stage -> stage.dependency() == StageDependency.SHUFFLE);
    return Stream.of(
            config.inactiveSettings(plan).stream(),
            InactiveSetting.unless(
                config.hadoop().masterAttempts() > 1, "mapreduce.am.max-attempts above 1", "J01"),
            InactiveSetting.unless(
                plan.stages().stream().anyMatch(stage -> !stage.reportsProgress())
                    || !PlannedFaults.of(run).isEmpty()
                    || !run.network().link().loss().isNone(),
                "a fault that makes a worker unresponsive, or a task with reportsProgress: false",
                "hadoop." + HadoopConfig.TASK_TIMEOUT),
            InactiveSetting.unless(shuffles, "a job with a shuffle", "J02"))
        .flatMap(settings -> settings)
        .toList();
  }

  @Override
  public Deployment<?> deploy(MapReduceConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, this.<MapReduceRules>rules(flaw, MapReduceRules::new));
  }

  MapReduceDeployment deploy(MapReduceConfig config, List<NodeId> nodes, MapReduceRules rules) {
    config.storage().checkDataNodes(MapReduceServerRoles.WORKERS.among(nodes).size());
    int managers = MapReduceServerRoles.RESOURCE_MANAGERS.among(nodes).size();
    if (managers != 1) {
      throw new IllegalArgumentException("expected one resource manager, got " + managers);
    }
    return MapReduceDeployment.of(
        MapReduceClusterSetup.of(config, plan(config, nodes, rules), rules, nodes));
  }

  private JobPlan plan(MapReduceConfig config, List<NodeId> nodes, MapReduceRules rules) {
    return JobPlan.of(
        config.job(),
        config.storage().hdfs().blockSize().bytes(),
        MapReduceServerRoles.WORKERS.among(nodes).size(),
        jobs,
        rules::functions);
  }
}
