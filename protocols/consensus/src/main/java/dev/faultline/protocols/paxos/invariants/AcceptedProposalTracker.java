package dev.faultline.protocols.paxos.invariants;

import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Tracks which acceptors have reported that they accepted each proposal. */
final class AcceptedProposalTracker {
  private final QuorumSystem quorums;
  private final Map<Key, Votes> votes = new HashMap<>();

  private record Key(String key, Proposal proposal) {}

  AcceptedProposalTracker(QuorumSystem quorums) {
    this.quorums = quorums;
  }

  void add(ProposalAccepted accepted, NodeId acceptor) {
    votes
        .computeIfAbsent(
            new Key(accepted.key(), accepted.proposal()), place -> new Votes(quorums, Phase.ACCEPT))
        .add(acceptor);
  }

  boolean isChosen(String key, Proposal proposal) {
    Votes acceptors = votes.get(new Key(key, proposal));
    return acceptors != null && acceptors.isQuorum();
  }
}
