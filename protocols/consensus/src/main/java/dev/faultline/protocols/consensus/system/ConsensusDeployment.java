package dev.faultline.protocols.consensus.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.consensus.ConsensusClient;
import dev.faultline.protocols.consensus.ConsensusConfig;
import dev.faultline.protocols.consensus.ConsensusMessage;
import dev.faultline.protocols.consensus.ConsensusNode;
import dev.faultline.protocols.consensus.Groups;
import dev.faultline.protocols.consensus.invariants.VotesBehindGroup;
import dev.faultline.protocols.paxos.Pace;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.invariants.PaxosInvariants;
import dev.faultline.protocols.paxos.system.PaxosSigns;
import dev.faultline.protocols.paxos.system.RecoveryBound;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A deployment of group consensus: its servers, clients, invariants and fault budget. */
final class ConsensusDeployment implements Deployment<ConsensusMessage> {
  static final String DECISION = "decision";

  /**
   * The consecutive messages in a ballot. Each of its two phases has four: from the proposer to a
   * group leader to a member, and back.
   */
  private static final int HOPS = 8;

  private final ConsensusConfig config;
  private final Groups groups;
  private final PaxosRules rules;

  ConsensusDeployment(ConsensusConfig config, Groups groups, PaxosRules rules) {
    this.config = config;
    this.groups = groups;
    this.rules = rules;
  }

  @Override
  public Node<ConsensusMessage> node(Context<ConsensusMessage> context) {
    return new ConsensusNode(context, groups, config, rules);
  }

  @Override
  public Client<ConsensusMessage, ?, ?> client(String service, Context<ConsensusMessage> context) {
    if (!service.equals(DECISION)) {
      throw new IllegalArgumentException("consensus offers no service '" + service + "'");
    }
    return new ConsensusClient(context, groups.servers(), config.clientRetry());
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> all =
        new ArrayList<>(PaxosInvariants.of(ConsensusProtocol.NAME, groups.quorums()));
    all.add(new VotesBehindGroup(ConsensusProtocol.NAME, groups));
    return all;
  }

  @Override
  public List<Sometimes> sometimes() {
    List<Sometimes> all = new ArrayList<>(PaxosSigns.of(ConsensusProtocol.NAME, groups.servers()));
    all.add(new GroupTakeoverCoverageGoal());
    return all;
  }

  /**
   * Returns the fault budget: as in Paxos, any servers may stop as long as a quorum is sure to
   * remain.
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(groups.quorums().survives(), 0, new ClockAssumption.None(), false);
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(
        Waits.ofBallots(config.pace().longestPatience(), groups.quorums().leastSize()),
        Waits.ofClients(config.clientRetry()));
  }

  /**
   * Returns the recovery phase. Its time bound is that of Paxos plus the time to find a working
   * leader in each group. In the worst case only the last member tried in each group is up, and the
   * ballot times out as well.
   */
  @Override
  public Recovery recovery() {
    int servers = groups.servers().size();
    Duration leaders =
        Pace.doubled(config.groupPatience(), Pace.MOST_DOUBLINGS).multipliedBy(groups.largest());
    return new RecoveryBound(config.pace(), config.clientRetry(), servers, HOPS)
        .recovery(
            servers - groups.quorums().survives(), leaders.plus(config.pace().longestPatience()));
  }
}
