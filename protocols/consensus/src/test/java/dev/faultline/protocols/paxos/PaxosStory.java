package dev.faultline.protocols.paxos;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.paxos.flawed.PaxosFlaw;
import dev.faultline.protocols.paxos.invariants.PaxosInvariants;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;

/**
 * The story of a Paxos system. Nothing in it but back-off is left to chance; c1 asks n1 only, c2
 * only n2.
 */
final class PaxosStory extends SteppedSimulationFixture<PaxosStory>
    implements Deployment<PaxosMessage> {
  private final PaxosConfig config;
  private final Roles roles;
  private PaxosRules rules = new PaxosRules();

  PaxosStory(PaxosConfig config, int size) {
    super("decision", size);
    this.config = config;
    roles = Roles.of(config, servers());
  }

  PaxosStory flaw(String id) {
    rules = PaxosFlaw.valueOf(id).rules();
    return this;
  }

  /** A client proposes a value for the only key, {@code k1}. */
  PaxosStory at(double millis, String client, String value) {
    return at(millis, client, new Propose("k1", value));
  }

  /** What a server has learned. */
  List<String> learned(String server) {
    return facts(server, PaxosFact.Learned.class).stream()
        .map(learned -> learned.proposal().value())
        .toList();
  }

  // The system.

  @Override
  protected Deployment<?> system() {
    return this;
  }

  @Override
  public Node<PaxosMessage> node(Context<PaxosMessage> context) {
    return new PaxosNode(context, roles, config, rules);
  }

  @Override
  public Client<PaxosMessage, ?, ?> client(String service, Context<PaxosMessage> context) {
    NodeId server = NodeId.of(context.self().name().replace('c', 'n'));
    return new PaxosClient(context, List.of(server), config.clientRetry());
  }

  @Override
  public List<Invariant> invariants() {
    return PaxosInvariants.of("paxos", roles.quorums());
  }
}
