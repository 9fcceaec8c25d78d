package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Checks that a leader commits by counting replicas only if the entry is from its own term (paper,
 * section 5.4.2). Without this check, such a bug would show only much later, as a lost committed
 * entry (figure 8).
 */
public final class CommitOwnTerm extends ConsensusInvariant {
  public CommitOwnTerm() {
    super(
        "raft/commit-own-term",
        "Replica counts prove nothing for an entry of an earlier term: a server without it"
            + " could still be elected and overwrite it, and an acknowledged write would be lost.",
        RaftFactSummarizer::termOfEntry,
        List.of(Committed.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Committed committed
        && committed.counted()
        && committed.entryTerm() != committed.term()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s, leader of term %d, committed entry %d of term %d by counting replicas",
              node, committed.term(), committed.index(), committed.entryTerm()));
    }
  }
}
