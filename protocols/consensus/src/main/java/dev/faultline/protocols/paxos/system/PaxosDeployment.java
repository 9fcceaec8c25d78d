package dev.faultline.protocols.paxos.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.paxos.PaxosClient;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.PaxosMessage;
import dev.faultline.protocols.paxos.PaxosNode;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Roles;
import dev.faultline.protocols.paxos.invariants.PaxosInvariants;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** A deployment of Paxos: its servers, clients, invariants and fault budget. */
record PaxosDeployment(PaxosConfig config, int servers, Roles roles, PaxosRules rules)
    implements Deployment<PaxosMessage>, StateView.Provider {
  static final String DECISION = "decision";

  /** The message hops of a ballot: prepare, promise, accept, accepted. */
  private static final int HOPS = 4;

  @Override
  public Node<PaxosMessage> node(Context<PaxosMessage> context) {
    return new PaxosNode(context, roles, config, rules);
  }

  @Override
  public Client<PaxosMessage, ?, ?> client(String service, Context<PaxosMessage> context) {
    if (!service.equals(DECISION)) {
      throw new IllegalArgumentException("paxos offers no service '" + service + "'");
    }
    return new PaxosClient(context, roles.proposers(), config.clientRetry());
  }

  @Override
  public List<Invariant> invariants() {
    return PaxosInvariants.of(PaxosProtocol.NAME, roles.quorums());
  }

  @Override
  public List<Sometimes> sometimes() {
    return PaxosCoverageGoals.of(PaxosProtocol.NAME, roles.learners());
  }

  /**
   * Servers may stop as long as any remaining set still holds a proposer and a quorum for each
   * phase. Clocks may drift freely. Disks must not lose synced data: a server halts when it detects
   * that, but cannot tell damage to its last records from a torn write (Alagappan et al., FAST
   * 2018).
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(toleratedFailures(), 0, new ClockAssumption.None(), false);
  }

  private int toleratedFailures() {
    return Math.min(roles.quorums().survives(), roles.proposers().size() - 1);
  }

  /** Returns the time a thrifty proposer may lose: one timeout per phase before it contacts all. */
  private Duration thriftyDelay() {
    return config.thrifty() ? config.timeout().multipliedBy(2) : Duration.ZERO;
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(
        Waits.ofBallots(config.pace().longestTimeout(), roles.quorums().leastSize()),
        Waits.ofClients(config.clientRetry()));
  }

  @Override
  public Recovery recovery() {
    PaxosRecoveryTimeBound bound =
        new PaxosRecoveryTimeBound(
            config.pace(), config.clientRetry(), roles.proposers().size(), HOPS);
    return bound.recovery(servers - toleratedFailures(), thriftyDelay());
  }

  @Override
  public StateView stateView(Shapes shapes) {
    return new PaxosStateView(shapes);
  }
}
