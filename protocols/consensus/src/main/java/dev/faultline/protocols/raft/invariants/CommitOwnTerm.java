package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a leader commits by counting replicas only entries of its own term; earlier ones
 * commit with them (paper, section 5.4.2). A violation loses a committed entry (figure 8) only much
 * later, so this check detects the root cause.
 */
public final class CommitOwnTerm implements Invariant {
  @Override
  public String name() {
    return "raft/commit-own-term";
  }

  @Override
  public String reason() {
    return "Replica counts prove nothing for an entry of an earlier term: a server without it"
        + " could still be elected and overwrite it, and an acknowledged write would be lost.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.termOfEntry(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Committed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Committed committed
        && committed.counted()
        && committed.entryTerm() != committed.term()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s, leader of term %d, committed entry %d of term %d by counting",
          node,
          committed.term(),
          committed.index(),
          committed.entryTerm());
    }
  }
}
