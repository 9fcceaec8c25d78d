package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Checks that every learned value was accepted by a quorum in a single ballot (section 2.2). */
final class ChosenByQuorumInvariant extends ConsensusInvariant {
  private final AcceptedProposalTracker acceptances;

  ChosenByQuorumInvariant(String protocol, QuorumSystem quorums) {
    super(
        protocol + "/chosen-by-quorum",
        "A value is chosen once a quorum has accepted it in the same ballot. With fewer"
            + " acceptors, the others could still choose another value.",
        PaxosFactSummarizer::ballotOfKey,
        List.of(ProposalAccepted.class, Learned.class));
    this.acceptances = new AcceptedProposalTracker(quorums);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case ProposalAccepted accepted -> acceptances.add(accepted, node);
      case Learned learned -> check(learned, node, verdicts);
      default -> {}
    }
  }

  private void check(Learned learned, NodeId node, Verdicts verdicts) {
    if (!acceptances.isChosen(learned.key(), learned.proposal())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s learned that %s is %s, which no quorum had accepted",
          node,
          learned.key(),
          learned.proposal());
    }
  }
}
