package dev.faultline.protocols.sharded.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.disk.Disk;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.protocols.sharded.ShardFact.ChunkSent;
import dev.faultline.protocols.sharded.ShardFact.LeadsReplicaSet;
import dev.faultline.protocols.sharded.ShardFact.MembersChanged;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.Redirected;
import dev.faultline.protocols.sharded.ShardFact.RequestServed;
import dev.faultline.protocols.sharded.ShardFact.ShardSplit;
import dev.faultline.protocols.sharded.ShardFact.ShardsMerged;
import dev.faultline.protocols.sharded.ShardFact.SourceDeleted;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.client.TableClient;
import dev.faultline.protocols.sharded.config.ScheduledShardChange;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.directory.DirectoryAdministrator;
import dev.faultline.protocols.sharded.directory.DirectoryNode;
import dev.faultline.protocols.sharded.invariants.ShardInvariants;
import dev.faultline.protocols.sharded.metrics.ShardedDifferenceCollector;
import dev.faultline.protocols.sharded.metrics.ShardedStoreMetricCollector;
import dev.faultline.protocols.sharded.server.StorageNode;
import dev.faultline.protocols.sharded.table.TableService;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceConfigurer;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.precheck.PlacedReplicaSets;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A sharded store. It tolerates the failure of a minority of each log, and assumes no timing unless
 * it reads by lease.
 */
record ShardedDeployment(DeploymentSpec<ShardMessage> spec, ShardedClusterSetup cluster)
    implements DeclaredDeployment<ShardMessage>,
        ServiceConfigurer,
        MetricCollector.Provider,
        DiagnosticProvider,
        PlacedReplicaSets {
  static ShardedDeployment of(ShardedClusterSetup cluster) {
    ShardedConfig config = cluster.config();
    List<NodeId> directory = cluster.directory();
    ReplicatedLog<?> log = cluster.log(directory).system();
    DeploymentSpec<ShardMessage> spec =
        new DeploymentSpec<ShardMessage>(ShardedProtocol.NAME)
            .role(
                Tier.SERVERS.name(),
                cluster.servers(),
                (config.replicas() - 1) / 2,
                context -> new StorageNode(context, cluster))
            .role(
                ShardedClusterSetup.DIRECTORY.name(),
                directory,
                log.budget().stopped(),
                context -> new DirectoryNode(context, cluster))
            .client(context ->
                new TableClient(
                    context, config, directory, cluster.initialRoutes(context.topology())))
            .leaders(directory)
            .clocks(cluster.clocks())
            .contended()
            .invariants(() -> ShardInvariants.of(cluster))
            .invariants(log::rulesInside)
            .timeouts(log.timeouts())
            .recovery(() -> ShardedRecoveryTimeBounds.of(cluster))
            .mustSee("served", RequestServed.class)
            .maySee("redirected", Redirected.class)
            .maySee("moved", SourceDeleted.class)
            .maySee("split", ShardSplit.class)
            .maySee("merged", ShardsMerged.class)
            .maySee("members-changed", MembersChanged.class)
            .goal(() -> goal("move-aborted", MoveFinished.class, MoveFinished::aborted))
            .goal(() ->
                goal(
                    "written-during-move",
                    ChunkSent.class,
                    chunk -> chunk.fenced() && chunk.bytes() > 0))
            .goal(() ->
                goal("shard-leader-changed", LeadsReplicaSet.class, leader -> leader.term() > 1));
    return new ShardedDeployment(spec, cluster);
  }

  private static <F extends Fact> Sometimes goal(
      String name, Class<F> fact, Predicate<F> condition) {
    return new FactCoverageGoal<>(ShardedProtocol.NAME + "/" + name, false, fact, condition);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    if (cluster.directory().contains(server)) {
      cluster.log(cluster.directory()).format(server, disk);
    } else {
      StorageNode.format(disk);
    }
  }

  @Override
  public void formatSpare(Disk disk) {
    StorageNode.format(disk);
  }

  @Override
  public Optional<Function<Context<ShardMessage>, Administrator<ShardMessage>>> administrator() {
    return Optional.of(context -> new DirectoryAdministrator(context, cluster));
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return List.copyOf(cluster.initialReplicaSets(topology).keySet());
  }

  @Override
  public List<ReplicaSet> replicaSets(Topology topology, RunSettings run) {
    if (cluster.config().changesShards()) {
      return List.of();
    }
    return Stream.concat(Stream.of(cluster.directory()), initialPlacement(topology).stream())
        .map(log -> new ReplicaSet(log, (log.size() - 1) / 2))
        .toList();
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    List<ConfigProblem> found =
        new ArrayList<>(WorkloadTableMismatchFinder.of(cluster.config(), run));
    List<NodeId> storage = cluster.servers();
    List<ScheduledShardChange> schedule = cluster.config().schedule();
    for (int i = 0; i < schedule.size(); i++) {
      List<NodeId> to = schedule.get(i).to().orElse(List.of());
      if (!storage.containsAll(to)) {
        found.add(
            new ConfigProblem(
                "schedule[" + i + "].to",
                "expected storage servers, "
                    + storage.getFirst()
                    + " to "
                    + storage.getLast()
                    + ", got "
                    + to,
                true));
      } else if (schedule.get(i).at().compareTo(run.duration()) >= 0) {
        found.add(
            new ConfigProblem(
                "schedule[" + i + "].at",
                "the load ends before this time; choose an earlier one, or raise 'duration'",
                false));
      }
    }
    return found;
  }

  @Override
  public Service configure(Service service) {
    return new TableService(cluster.config().table());
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new ShardedStoreMetricCollector(
            cluster.config(), cluster.servers(), warmUpNanos, durationNanos));
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return new ShardedDifferenceFinder(cluster.config(), run).differences();
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new ShardedDifferenceCollector(cluster.config(), cluster.servers().size(), durationNanos));
  }
}
