package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a server votes for at most one candidate per term (paper, section 5.2). Without this
 * check, such a bug would show only in the rare runs with two leaders. A server with a new disk is
 * a new member with its own vote.
 */
public final class OneVotePerTerm extends ConsensusInvariant.RootCause {
  private final Map<NodeId, Sighting> latest = new HashMap<>();

  public OneVotePerTerm() {
    super(
        "raft/one-vote-per-term",
        "A server that votes twice can help two rivals to win the same election, and both would"
            + " accept writes.",
        RaftFactSummarizer::leaderOfTerm,
        List.of(Voted.class, FoundBlankDisk.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Voted vote) {
      check(vote, node, verdicts);
    } else {
      latest.remove(node);
    }
  }

  private void check(Voted vote, NodeId node, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting before = latest.put(node, now);
    if (before != null
        && before.fact() instanceof Voted earlier
        && earlier.term() == vote.term()
        && !earlier.candidate().equals(vote.candidate())) {
      verdicts.violated(
          List.of(before, now),
          "%s voted for %s and for %s in term %d",
          node,
          earlier.candidate(),
          vote.candidate(),
          vote.term());
    }
  }
}
