package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a server votes for one candidate per term (paper, section 5.2). A violation seldom
 * leads to two leaders, so this check detects the root cause. A server with a new disk is a new
 * member with its own vote.
 */
public final class OneVotePerTerm implements Invariant {
  private final Map<NodeId, Sighting> latest = new HashMap<>();

  @Override
  public String name() {
    return "raft/one-vote-per-term";
  }

  @Override
  public String reason() {
    return "A server that votes twice can help two rivals to win the same election, and both would"
        + " accept writes.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.leaderOfTerm(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Voted.class, FoundBlankDisk.class);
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
