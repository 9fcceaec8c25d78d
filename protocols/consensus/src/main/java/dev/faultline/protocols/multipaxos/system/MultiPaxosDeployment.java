package dev.faultline.protocols.multipaxos.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.disk.Disk;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.consensus.common.WipedServerCollector;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.MultiPaxosAdministrator;
import dev.faultline.protocols.multipaxos.MultiPaxosClientCodec;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.MultiPaxosNode;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import dev.faultline.protocols.multipaxos.Storage;
import dev.faultline.protocols.multipaxos.invariants.AcceptanceDurabilityInvariant;
import dev.faultline.protocols.multipaxos.invariants.AckedWriteChosenInvariant;
import dev.faultline.protocols.multipaxos.invariants.Agreement;
import dev.faultline.protocols.multipaxos.invariants.ChosenByQuorum;
import dev.faultline.protocols.multipaxos.invariants.ExecutedOnce;
import dev.faultline.protocols.multipaxos.invariants.ExecutionInOrder;
import dev.faultline.protocols.multipaxos.invariants.HighestAcceptedValueInvariant;
import dev.faultline.protocols.multipaxos.invariants.LeaderHasQuorum;
import dev.faultline.protocols.multipaxos.invariants.LeaderStickinessInvariant;
import dev.faultline.protocols.multipaxos.invariants.LinearizableReadInvariant;
import dev.faultline.protocols.multipaxos.invariants.MonotonicPromiseInvariant;
import dev.faultline.protocols.multipaxos.invariants.NoLogGapsInvariant;
import dev.faultline.protocols.multipaxos.invariants.OneValuePerBallot;
import dev.faultline.protocols.multipaxos.invariants.ProposalWindowInvariant;
import dev.faultline.protocols.multipaxos.invariants.QuorumsIntersect;
import dev.faultline.protocols.multipaxos.invariants.SingleMembershipChangeInvariant;
import dev.faultline.protocols.multipaxos.invariants.SnapshotsAgree;
import dev.faultline.protocols.multipaxos.invariants.Validity;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.RegisterClient;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A deployment of Multi-Paxos: its servers, clients, invariants and fault budget. */
record MultiPaxosDeployment(
    MultiPaxosConfig config, List<NodeId> servers, QuorumSystem quorums, MultiPaxosRules rules)
    implements ReplicatedLog<MultiPaxosMessage>,
        LostWritesMetricCollector.OnDemand,
        StateView.Provider,
        DiagnosticProvider {
  static final String KV = "kv";
  static final String REGISTER = "register";

  MultiPaxosDeployment {
    servers = List.copyOf(servers);
  }

  @Override
  public Node<MultiPaxosMessage> node(Context<MultiPaxosMessage> context) {
    return new MultiPaxosNode(context, servers, config, rules);
  }

  @Override
  public LogServer<MultiPaxosMessage> server(
      Context<MultiPaxosMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return new MultiPaxosNode(context, servers, config, rules, machine, program);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    Storage.format(disk);
  }

  @Override
  public Optional<Function<Context<MultiPaxosMessage>, Administrator<MultiPaxosMessage>>>
      administrator() {
    return Optional.of(context -> new MultiPaxosAdministrator(context, servers, config));
  }

  @Override
  public Client<MultiPaxosMessage, ?, ?> client(
      String service, Context<MultiPaxosMessage> context) {
    KvClient<MultiPaxosMessage> client =
        new KvClient<>(
            context,
            servers,
            new MultiPaxosClientCodec(config),
            MultiPaxosClientCodec.timeouts(config),
            config.followerReads());
    return switch (service) {
      case KV -> client;
      case REGISTER -> new RegisterClient<>(client);
      default ->
          throw new IllegalArgumentException("multi-paxos offers no service '" + service + "'");
    };
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> invariants =
        new ArrayList<>(
            List.of(
                new Agreement(),
                new Validity(),
                new OneValuePerBallot(),
                new MonotonicPromiseInvariant(),
                new ChosenByQuorum(initial()),
                new QuorumsIntersect(),
                new NoLogGapsInvariant(),
                new ExecutionInOrder(),
                new AckedWriteChosenInvariant(),
                new HighestAcceptedValueInvariant(initial()),
                new AcceptanceDurabilityInvariant(),
                new LinearizableReadInvariant(initial(), config.elections().leases().length()),
                new ExecutedOnce(),
                new SingleMembershipChangeInvariant(config.window()),
                new ProposalWindowInvariant(config.window()),
                new LeaderStickinessInvariant(),
                new LeaderHasQuorum()));
    if (config.snapshotEvery() > 0) {
      invariants.add(new SnapshotsAgree());
    }
    return List.copyOf(invariants);
  }

  private Configurations initial() {
    return new Configurations(config.quorum(), config.window(), Configuration.initial(servers));
  }

  @Override
  public LostWritesMetricCollector lostWritesMeter() {
    return new MultiPaxosLostWritesCollector(List.of());
  }

  @Override
  public List<Sometimes> sometimes() {
    return MultiPaxosCoverageGoals.of(config);
  }

  /**
   * Servers may stop as long as any remaining set still holds a quorum for each phase. Clocks may
   * drift freely, unless leases are on. Disks must not lose synced data: a server halts when it
   * detects that, but cannot tell damage to its last records from a torn write (Alagappan et al.,
   * FAST 2018).
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(
        quorums.survives(), quorums.survives(), config.elections().leases().clocks(), false);
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new WipedServerCollector(servers, List.of(Accepted.class, InstalledSnapshot.class)));
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(
        Waits.ofElections(config.electionTimeout().max(), quorums.leastSize(Phase.PREPARE)),
        Waits.ofClients(config.clientRetry()));
  }

  @Override
  public Recovery recovery() {
    return new MultiPaxosRecoveryTimeBound(config, servers.size(), quorums).recovery();
  }

  @Override
  public StateView stateView(Shapes shapes) {
    return new MultiPaxosStateView(shapes);
  }
}
