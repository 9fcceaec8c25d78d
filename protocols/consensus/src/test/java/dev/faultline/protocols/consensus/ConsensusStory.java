package dev.faultline.protocols.consensus;

import dev.faultline.check.Invariant;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.consensus.invariants.GroupVoteQuorumInvariant;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.invariants.PaxosInvariants;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.ArrayList;
import java.util.List;

/**
 * The story of a system of groups: a client proposes one value at 100 ms, to n1. Nothing in it is
 * left to chance.
 */
final class ConsensusStory extends SteppedSimulationFixture<ConsensusStory>
    implements Deployment<ConsensusMessage> {
  private static final long ASKED = 100;
  private static final NodeId PROPOSER = NodeId.of("n1");

  private final Groups groups;

  ConsensusStory(Quorum quorum, int servers) {
    super("decision", servers);
    groups = Groups.of(quorum, servers());
    at(ASKED, "c1", new Propose("k1", "a")).begin();
  }

  /** Runs to a moment in milliseconds after the client has asked; it may be a fraction. */
  ConsensusStory until(double millis) {
    return runUntil(ASKED + millis);
  }

  /** Nothing more is heard of the client. */
  ConsensusStory loseClient() {
    Cut alone = new Cut.Isolate(new Target.Named(List.of(NodeId.of("c1"))));
    return apply(100_000, new Effect.Partition(alone));
  }

  // The system.

  @Override
  protected Deployment<?> system() {
    return this;
  }

  @Override
  public Node<ConsensusMessage> node(Context<ConsensusMessage> context) {
    return new ConsensusNode(context, groups, ConsensusConfig.DEFAULT, new PaxosRules());
  }

  @Override
  public Client<ConsensusMessage, ?, ?> client(String service, Context<ConsensusMessage> context) {
    return new ConsensusClient(context, List.of(PROPOSER), ConsensusConfig.DEFAULT.clientRetry());
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> all = new ArrayList<>(PaxosInvariants.of("consensus", groups.quorums()));
    all.add(new GroupVoteQuorumInvariant("consensus", groups));
    return all;
  }
}
