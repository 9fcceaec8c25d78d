package dev.faultline.protocols.paxos.invariants;

import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Who has accepted which proposal, by what the acceptors themselves report. */
final class Acceptances {
  private final QuorumSystem quorums;
  private final Map<Place, Votes> votes = new HashMap<>();

  private record Place(String key, Proposal proposal) {}

  Acceptances(QuorumSystem quorums) {
    this.quorums = quorums;
  }

  void add(ProposalAccepted accepted, NodeId acceptor) {
    votes
        .computeIfAbsent(
            new Place(accepted.key(), accepted.proposal()),
            place -> new Votes(quorums, Phase.ACCEPT))
        .add(acceptor);
  }

  /** Has a quorum accepted the proposal? */
  boolean isChosen(String key, Proposal proposal) {
    Votes acceptors = votes.get(new Place(key, proposal));
    return acceptors != null && acceptors.isQuorum();
  }
}
