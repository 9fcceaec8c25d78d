package dev.faultline.protocols.threephase.system;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.FactCoverageGoal;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.disk.DiskSettings;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.threephase.ThreePhaseClientCodec;
import dev.faultline.protocols.threephase.ThreePhaseConfig;
import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.threephase.ThreePhaseMessage;
import dev.faultline.protocols.threephase.ThreePhaseNode;
import dev.faultline.protocols.threephase.ThreePhaseRules;
import dev.faultline.protocols.threephase.invariants.ThreePhaseInvariants;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.InDoubtTimeCollector;
import dev.faultline.protocols.transactions.commitment.LockWaitCollector;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConsistencyGuarantees;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deploys one coordinator without keys, which clients try first, and the participants, which can
 * also coordinate.
 */
record ThreePhaseDeployment(
    DeploymentSpec<ThreePhaseMessage> spec,
    ThreePhaseConfig config,
    List<NodeId> servers,
    Shards shards)
    implements DeclaredDeployment<ThreePhaseMessage>,
        ConsistencyGuarantees,
        MetricCollector.Provider,
        DiagnosticProvider {
  private static final Duration LATENCY = Duration.ofMillis(1);

  /**
   * Creates the deployment. It declares no leader, because a participant takes over from a failed
   * coordinator one transaction at a time.
   */
  static ThreePhaseDeployment of(
      ThreePhaseConfig config, List<NodeId> nodes, ThreePhaseRules rules) {
    List<NodeId> servers = List.copyOf(nodes);
    Shards shards = new Shards(servers.subList(1, servers.size()));
    Function<Context<ThreePhaseMessage>, Node<ThreePhaseMessage>> node =
        context -> new ThreePhaseNode(context, servers, shards, config, rules);
    DeploymentSpec<ThreePhaseMessage> spec =
        new DeploymentSpec<ThreePhaseMessage>(ThreePhaseProtocol.NAME)
            .role("coordinators", List.of(servers.getFirst()), 1, node)
            .role("participants", shards.participants(), 0, node)
            .leaders(List.of())
            .invariants(() -> ThreePhaseInvariants.of(ThreePhaseProtocol.NAME))
            .goal(() ->
                new FactCoverageGoal<>(
                    ThreePhaseProtocol.NAME + "/committed", true, Decided.class, Decided::commit))
            .goal(() ->
                new FactCoverageGoal<>(
                    ThreePhaseProtocol.NAME + "/aborted", false, Decided.class, it -> !it.commit()))
            .maySee("took-over", TookOver.class)
            .maySee("back-in-doubt", InDoubt.class)
            .timeouts(
                List.of(Waits.ofClients(config.clientRetry()), Waits.ofVotes(config.timeout())));
    return new ThreePhaseDeployment(spec, config, servers, shards);
  }

  @Override
  public Client<ThreePhaseMessage, ?, ?> client(
      String service, Context<ThreePhaseMessage> context) {
    return new TransactionClient<>(
            context,
            servers,
            new ThreePhaseClientCodec(),
            ThreePhaseClientCodec.timeouts(config),
            TransactionMapper.of(service, ThreePhaseProtocol.NAME))
        .withParticipants(service, shards);
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new InDoubtTimeCollector(warmUpNanos, durationNanos));
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return Stream.concat(
            Stream.of(new TerminationCollector(durationNanos)),
            LockWaitCollector.of(config.locks(), warmUpNanos, durationNanos).stream())
        .toList();
  }

  @Override
  public List<ConsistencyModel> guarantees(String service) {
    return List.of(ConsistencyModel.STRICT_SERIALIZABLE);
  }

  /**
   * Returns the tolerated faults. One server may be down. The others finish its transactions, but
   * its keys are unavailable until it restarts.
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(1, 0, config.heartbeats().clocks(), false, config.heartbeats().timing());
  }

  /**
   * Returns the recovery phase. Its time limit allows for restarted servers to stay silent until
   * all others have suspected them. In-doubt participants then learn the decision at their next
   * inquiry and release their locks.
   */
  @Override
  public Recovery recovery() {
    Duration doubt = config.failureTimeout().multipliedBy(4).plus(config.timeout().multipliedBy(2));
    Duration turn = config.backOff().max().plus(config.timeout());
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(LATENCY),
            DiskSettings.DEFAULT.sync(),
            doubt.plus(config.clientRetry().multipliedBy(4)).plusSeconds(1),
            Duration.ZERO,
            turn,
            servers.size(),
            Optional.empty());
    return recovery.restingWithin(doubt.multipliedBy(2));
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }
}
