package dev.faultline.protocols.consensus.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.consensus.ConsensusClient;
import dev.faultline.protocols.consensus.ConsensusConfig;
import dev.faultline.protocols.consensus.ConsensusFact.TookOver;
import dev.faultline.protocols.consensus.ConsensusMessage;
import dev.faultline.protocols.consensus.ConsensusNode;
import dev.faultline.protocols.consensus.Groups;
import dev.faultline.protocols.consensus.invariants.GroupVoteQuorumInvariant;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.ProposerBackoff;
import dev.faultline.protocols.paxos.invariants.PaxosInvariants;
import dev.faultline.protocols.paxos.system.PaxosCoverageGoals;
import dev.faultline.protocols.paxos.system.PaxosRecoveryTimeBound;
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
record ConsensusDeployment(ConsensusConfig config, Groups acceptorGroups, PaxosRules rules)
    implements Deployment<ConsensusMessage> {
  static final String DECISION = "decision";

  /** The message hops of a ballot: proposer to group leader to member and back, in both phases. */
  private static final int HOPS = 8;

  @Override
  public Node<ConsensusMessage> node(Context<ConsensusMessage> context) {
    return new ConsensusNode(context, acceptorGroups, config, rules);
  }

  @Override
  public Client<ConsensusMessage, ?, ?> client(String service, Context<ConsensusMessage> context) {
    if (!service.equals(DECISION)) {
      throw new IllegalArgumentException("consensus offers no service '" + service + "'");
    }
    return new ConsensusClient(context, acceptorGroups.servers(), config.clientRetry());
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> all =
        new ArrayList<>(PaxosInvariants.of(ConsensusProtocol.NAME, acceptorGroups.quorums()));
    all.add(new GroupVoteQuorumInvariant(ConsensusProtocol.NAME, acceptorGroups));
    return all;
  }

  @Override
  public List<Sometimes> sometimes() {
    List<Sometimes> all =
        new ArrayList<>(PaxosCoverageGoals.of(ConsensusProtocol.NAME, acceptorGroups.servers()));
    all.add(new FactCoverageGoal<>(ConsensusProtocol.NAME + "/group-taken-over", TookOver.class));
    return all;
  }

  /** As in Paxos, servers may stop as long as any remaining set still holds a quorum. */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(
        acceptorGroups.quorums().survives(), 0, new ClockAssumption.None(), false);
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(
        Waits.ofBallots(config.pace().longestTimeout(), acceptorGroups.quorums().leastSize()),
        Waits.ofClients(config.clientRetry()));
  }

  /**
   * The time bound is that of Paxos plus the time to find a working leader in each group. In the
   * worst case only the last member tried is up, and the ballot times out as well.
   */
  @Override
  public Recovery recovery() {
    int servers = acceptorGroups.servers().size();
    Duration leaders =
        ProposerBackoff.doubled(config.groupTimeout(), ProposerBackoff.MOST_DOUBLINGS)
            .multipliedBy(acceptorGroups.largest());
    return new PaxosRecoveryTimeBound(config.pace(), config.clientRetry(), servers, HOPS)
        .recovery(
            servers - acceptorGroups.quorums().survives(),
            leaders.plus(config.pace().longestTimeout()));
  }
}
