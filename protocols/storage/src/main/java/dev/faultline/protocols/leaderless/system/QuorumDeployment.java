package dev.faultline.protocols.leaderless.system;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.FactCoverageGoal;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.disk.Disk;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumFact.FallbackUsed;
import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.HintWindowExceeded;
import dev.faultline.protocols.leaderless.QuorumFact.ReadReturned;
import dev.faultline.protocols.leaderless.QuorumFact.RowUpdated;
import dev.faultline.protocols.leaderless.QuorumFact.Speculated;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.QuorumFact.WriteAcknowledged;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.client.QuorumClient;
import dev.faultline.protocols.leaderless.client.RingAdministrator;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.config.ServerSettings;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.invariants.ConfiguredQuorumGuarantees;
import dev.faultline.protocols.leaderless.invariants.QuorumInvariants;
import dev.faultline.protocols.leaderless.metrics.QuorumStoreMetricCollector;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.protocols.leaderless.server.QuorumNode;
import dev.faultline.protocols.leaderless.staleness.ReadFreshnessMetricCollector;
import dev.faultline.protocols.leaderless.staleness.RequestLatencyMetricCollector;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.precheck.PlacedReplicaSets;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The servers, clients and checks of one cluster. */
final class QuorumDeployment
    implements DeclaredDeployment<QuorumMessage>,
        MetricCollector.Provider,
        DiagnosticProvider,
        PlacedReplicaSets {
  /** How often each timeout or interval may pass in the recovery. */
  private static final int RECOVERY_ROUNDS = 10;

  private static final int SAMPLED_KEYS = 100;

  private final QuorumClusterSetup setup;
  private final QuorumConfig config;
  private final DeploymentSpec<QuorumMessage> spec = new DeploymentSpec<>(QuorumProtocol.NAME);

  QuorumDeployment(QuorumClusterSetup setup) {
    this.setup = setup;
    this.config = setup.config();
    ConfiguredQuorumGuarantees promises = new ConfiguredQuorumGuarantees(config);
    spec.role(
            "replicas",
            setup.members(),
            promises.toleratedFailures(setup.members().size()),
            context -> new QuorumNode(context, setup))
        .client(context -> QuorumClient.of(context, setup))
        .format((server, disk) -> QuorumNode.format(disk))
        .leaders(List.of())
        .contended()
        .guarantees(promises.models().toArray(ConsistencyModel[]::new))
        .timeouts(
            List.of(
                new Timeout(
                    "read_request_timeout",
                    config.server().readRequestTimeout(),
                    Timeout.Waiting.SERVERS,
                    promises.readResponses(),
                    "reads time out"),
                new Timeout(
                    "write_request_timeout",
                    config.server().writeRequestTimeout(),
                    Timeout.Waiting.SERVERS,
                    promises.writeResponses(),
                    "writes time out")))
        .invariants(() -> QuorumInvariants.of(setup.config()));
    addCoverageGoals();
  }

  private void addCoverageGoals() {
    spec.mustSee("write-acknowledged", WriteAcknowledged.class)
        .maySee("unavailable", Unavailable.class)
        .maySee("speculated", Speculated.class)
        .maySee("fallback-used", FallbackUsed.class)
        .maySee("hint-window-exceeded", HintWindowExceeded.class)
        .maySee("hint-expired", HintExpired.class)
        .maySee("tombstone-purged", TombstonePurged.class);
    goal("siblings-read", ReadReturned.class, read -> read.siblings().size() > 1);
    goal("read-repaired", RowUpdated.class, row -> row.source() == RowOrigin.READ_REPAIR);
    goal("hint-applied", RowUpdated.class, row -> row.source() == RowOrigin.HINT);
    goal("anti-entropy-repaired", RowUpdated.class, row -> row.source() == RowOrigin.ANTI_ENTROPY);
    goal("range-moved", RowUpdated.class, row -> row.source() == RowOrigin.RANGE_MOVEMENT);
  }

  private <F extends Fact> void goal(String name, Class<F> fact, Predicate<F> condition) {
    spec.goal(
        () -> new FactCoverageGoal<>(QuorumProtocol.NAME + "/" + name, false, fact, condition));
  }

  @Override
  public DeploymentSpec<QuorumMessage> spec() {
    return spec;
  }

  @Override
  public Optional<Function<Context<QuorumMessage>, Administrator<QuorumMessage>>> administrator() {
    return Optional.of(context -> new RingAdministrator(context, setup));
  }

  @Override
  public void formatSpare(Disk disk) {
    QuorumNode.format(disk);
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    TokenRing ring = setup.initialRing(topology);
    return IntStream.rangeClosed(1, SAMPLED_KEYS).mapToObj(i -> ring.replicas("k" + i)).toList();
  }

  @Override
  public List<ReplicaSet> replicaSets(Topology topology, RunSettings run) {
    int tolerated = new ConfiguredQuorumGuarantees(config).toleratedFailures(config.replicas());
    return setup
        .initialRing(topology)
        .replicasOfRanges()
        .map(replicas -> new ReplicaSet(replicas, tolerated))
        .distinct()
        .toList();
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return QuorumConfigWarnings.misfits(setup, run);
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return CassandraDifferenceFinder.differences(config, run, isDefault);
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    List<MetricCollector> meters = new ArrayList<>();
    if (!config.freshnessProbe().isEmpty()) {
      meters.add(
          new ReadFreshnessMetricCollector(config.freshnessProbe(), warmUpNanos, durationNanos));
    }
    meters.add(new RequestLatencyMetricCollector(warmUpNanos, durationNanos));
    meters.add(new QuorumStoreMetricCollector(config, warmUpNanos, durationNanos));
    return meters;
  }

  /** Every server restarts, because the level ALL and a membership change need them all. */
  @Override
  public Recovery recovery() {
    ServerSettings server = config.server();
    int servers = setup.members().size();
    Duration requests =
        server
            .readRequestTimeout()
            .plus(server.writeRequestTimeout())
            .plus(config.clientHeartbeat());
    Duration progress =
        server
            .gossipInterval()
            .multipliedBy(GossipSettings.roundsToSpread(servers))
            .plus(requests.multipliedBy(RECOVERY_ROUNDS))
            .plus(
                config.activeDriver().map(DriverSettings::reconnectionBound).orElse(Duration.ZERO));
    Duration background =
        server.hintReplayInterval().plus(config.repairInterval().orElse(Duration.ZERO));
    long bytes = (config.valueSize().bytes() + Row.OVERHEAD_BYTES) * config.replicas();
    Duration transfer =
        Duration.ofNanos(server.streamThroughputOutbound().nanos(bytes))
            .plusNanos(server.hintRate(servers).nanos(bytes));
    return new Recovery(new Distribution.Constant(Duration.ofMillis(1)), progress, servers)
        .withCatchUp(transfer)
        .restingWithin(progress.plus(background.multipliedBy(RECOVERY_ROUNDS)));
  }
}
