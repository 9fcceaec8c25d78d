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

/** Consensus by groups with its servers and rules. */
final class ConsensusDeployment implements Deployment<ConsensusMessage> {
  static final String DECISION = "decision";

  /** In each of two phases: to the leader, to the member, to the leader, to the proposer. */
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
    all.add(new GroupTakenOver());
    return all;
  }

  /** As for Paxos: as many servers may stop as leave a quorum, whichever they are. */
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
   * As for Paxos, after proposers have found out who leads the groups: in the worst case each group
   * has one member up, the last one that is asked, and then the ballot has no patience left.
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
