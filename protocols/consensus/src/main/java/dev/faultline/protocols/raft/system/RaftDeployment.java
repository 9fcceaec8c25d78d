package dev.faultline.protocols.raft.system;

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
import dev.faultline.protocols.raft.Identity;
import dev.faultline.protocols.raft.RaftAdministrator;
import dev.faultline.protocols.raft.RaftClientCodec;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftNode;
import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.invariants.AcknowledgedIsCommitted;
import dev.faultline.protocols.raft.invariants.CommitOwnTerm;
import dev.faultline.protocols.raft.invariants.CommitWithoutDelayInvariant;
import dev.faultline.protocols.raft.invariants.ElectedByMajority;
import dev.faultline.protocols.raft.invariants.ElectionSafety;
import dev.faultline.protocols.raft.invariants.ExecutedOnce;
import dev.faultline.protocols.raft.invariants.FollowerCatchUpInvariant;
import dev.faultline.protocols.raft.invariants.LatestConfigurationInvariant;
import dev.faultline.protocols.raft.invariants.LeaderAppendOnly;
import dev.faultline.protocols.raft.invariants.LeaderCompleteness;
import dev.faultline.protocols.raft.invariants.LeaderHasMajority;
import dev.faultline.protocols.raft.invariants.LeaderStickinessInvariant;
import dev.faultline.protocols.raft.invariants.LearnerPromotionInvariant;
import dev.faultline.protocols.raft.invariants.LinearizableReadInvariant;
import dev.faultline.protocols.raft.invariants.LogMatching;
import dev.faultline.protocols.raft.invariants.MonotonicCommitIndexInvariant;
import dev.faultline.protocols.raft.invariants.MonotonicMatchIndexInvariant;
import dev.faultline.protocols.raft.invariants.MonotonicTermInvariant;
import dev.faultline.protocols.raft.invariants.NoVoteAfterDiskLossInvariant;
import dev.faultline.protocols.raft.invariants.OneVotePerTerm;
import dev.faultline.protocols.raft.invariants.OnlyVotersCampaignInvariant;
import dev.faultline.protocols.raft.invariants.SingleMembershipChangeInvariant;
import dev.faultline.protocols.raft.invariants.SnapshotsAgree;
import dev.faultline.protocols.raft.invariants.StateMachineSafety;
import dev.faultline.protocols.raft.invariants.StoredByMajority;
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

/** A deployment of Raft: its servers, clients, invariants and fault budget. */
record RaftDeployment(RaftConfig config, List<NodeId> servers, RaftRules rules)
    implements ReplicatedLog<RaftMessage>,
        LostWritesMetricCollector.OnDemand,
        StateView.Provider,
        DiagnosticProvider {
  static final String KV = "kv";
  static final String REGISTER = "register";

  RaftDeployment {
    servers = List.copyOf(servers);
  }

  @Override
  public Node<RaftMessage> node(Context<RaftMessage> context) {
    return new RaftNode(context, config, rules);
  }

  @Override
  public LogServer<RaftMessage> server(
      Context<RaftMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return new RaftNode(context, config, rules, machine, program);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    Identity.format(disk, Configuration.initial(servers));
  }

  @Override
  public Optional<Function<Context<RaftMessage>, Administrator<RaftMessage>>> administrator() {
    return Optional.of(context -> new RaftAdministrator(context, servers, config));
  }

  @Override
  public Client<RaftMessage, ?, ?> client(String service, Context<RaftMessage> context) {
    return switch (service) {
      case KV -> kvClient(context);
      case REGISTER -> new RegisterClient<>(kvClient(context));
      default -> throw new IllegalArgumentException("raft offers no service '" + service + "'");
    };
  }

  private KvClient<RaftMessage> kvClient(Context<RaftMessage> context) {
    return new KvClient<>(
        context,
        servers,
        new RaftClientCodec(config),
        RaftClientCodec.timeouts(config),
        config.followerReads());
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> invariants =
        new ArrayList<>(
            List.of(
                new ElectionSafety(),
                new LeaderAppendOnly(),
                new LogMatching(),
                new LeaderCompleteness(),
                new StateMachineSafety(),
                new MonotonicTermInvariant(),
                new MonotonicCommitIndexInvariant(),
                new CommitOwnTerm(),
                new SingleMembershipChangeInvariant(servers),
                new OnlyVotersCampaignInvariant(servers),
                new AcknowledgedIsCommitted(),
                new OneVotePerTerm(),
                new ElectedByMajority(servers),
                new NoVoteAfterDiskLossInvariant(),
                new StoredByMajority(servers),
                new LinearizableReadInvariant(servers, config.elections().leases().length()),
                new ExecutedOnce(),
                new LeaderStickinessInvariant(),
                new LeaderHasMajority(),
                new FollowerCatchUpInvariant(),
                new LearnerPromotionInvariant()));
    if (config.snapshotEvery() > 0) {
      invariants.add(new SnapshotsAgree());
      invariants.add(new LatestConfigurationInvariant());
    }
    if (servers.size() > 1) {
      invariants.add(new MonotonicMatchIndexInvariant());
    }
    if (servers.size() > 2) {
      invariants.add(new CommitWithoutDelayInvariant(servers));
    }
    return List.copyOf(invariants);
  }

  @Override
  public LostWritesMetricCollector lostWritesMeter() {
    return new RaftLostWritesCollector(List.of());
  }

  @Override
  public List<Sometimes> sometimes() {
    return RaftCoverageGoals.of(config);
  }

  /**
   * A minority may stop or lose its disks; a server with a new disk stays inactive until an admin
   * command adds it again. Clocks may drift freely, unless leases are on. Disks must not lose
   * synced data: a server halts when it detects that, but cannot tell damage to its last entries
   * from a torn write (Alagappan et al., FAST 2018).
   */
  @Override
  public FaultBudget budget() {
    int minority = (servers.size() - 1) / 2;
    return new FaultBudget(minority, minority, config.elections().leases().clocks(), false);
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new WipedServerCollector(servers, List.of(Appended.class, SnapshotInstalled.class)),
        new SplitVoteCollector(config.electionTimeout()));
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(
        Waits.ofElections(config.electionTimeout().max(), servers.size() / 2 + 1),
        Waits.ofClients(config.clientRetry()));
  }

  @Override
  public Recovery recovery() {
    return new RaftRecoveryTimeBound(config, servers.size()).recovery();
  }

  @Override
  public StateView stateView(Shapes shapes) {
    return new RaftStateView(shapes);
  }
}
