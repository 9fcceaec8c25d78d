package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.quorum.ObservedQuorums;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that every phase 1 quorum that a proposer used and every phase 2 quorum that a learner
 * counted share an acceptor, across all ballots (section 2.2, P2c).
 */
final class QuorumIntersectionInvariant extends ConsensusInvariant {
  private final Map<Vote, Set<NodeId>> acceptors = new HashMap<>();
  private final ObservedQuorums<String, NodeId> taken = new ObservedQuorums<>();

  private record Vote(Phase phase, String key, Ballot ballot) {}

  QuorumIntersectionInvariant(String protocol) {
    super(
        protocol + "/quorums-intersect",
        "The quorum that chose a value and the quorum of the next ballot must share an"
            + " acceptor, which reports the value. Otherwise two values could be chosen.",
        PaxosFactSummarizer::valueOfKey,
        List.of(Promised.class, Issued.class, ProposalAccepted.class, Learned.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Promised promised ->
          acceptors(new Vote(Phase.PREPARE, promised.key(), promised.ballot())).add(node);
      case ProposalAccepted accepted ->
          acceptors(new Vote(Phase.ACCEPT, accepted.key(), accepted.proposal().ballot())).add(node);
      case Issued issued ->
          check(new Vote(Phase.PREPARE, issued.key(), issued.proposal().ballot()), node, verdicts);
      case Learned learned when learned.counted() ->
          check(new Vote(Phase.ACCEPT, learned.key(), learned.proposal().ballot()), node, verdicts);
      default -> {}
    }
  }

  private Set<NodeId> acceptors(Vote vote) {
    return acceptors.computeIfAbsent(vote, absent -> new HashSet<>());
  }

  private void check(Vote vote, NodeId node, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting disjoint = taken.add(vote.key(), vote.phase(), acceptors(vote), now);
    if (disjoint != null) {
      verdicts.violated(
          List.of(disjoint, now),
          ViolationMessage.of(
              "%s and %s used disjoint quorums for %s", disjoint.node(), node, vote.key()));
    }
  }
}
