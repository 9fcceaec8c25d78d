package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;

/**
 * Checks that a server's commit index only grows within an incarnation (paper, figure 2, "increases
 * monotonically"). It is volatile and restarts at 0.
 */
public final class MonotonicCommitIndexInvariant extends ConsensusInvariant {
  private final NodeIdMap<Sighting> latest = new NodeIdMap<>();

  public MonotonicCommitIndexInvariant() {
    super(
        "raft/commit-grows",
        "A committed entry stays committed: the server may have applied it already.",
        RaftFactSummarizer::commitIndex,
        List.of(Committed.class, Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Committed committed -> check(committed, node, verdicts);
      case Recovered recovered -> latest.remove(node);
      default -> {}
    }
  }

  private void check(Committed committed, NodeId node, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting before = latest.put(node, now);
    if (before != null
        && before.fact() instanceof Committed earlier
        && committed.index() <= earlier.index()) {
      verdicts.violated(
          List.of(before, now),
          ViolationMessage.of(
              "the commit index of %s went from %d to %d, but each commit must raise it",
              node, earlier.index(), committed.index()));
    }
  }
}
