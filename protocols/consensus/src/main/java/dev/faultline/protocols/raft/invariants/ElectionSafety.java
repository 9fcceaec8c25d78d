package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each term has at most one leader (paper, figure 3, "Election Safety"). Winning the
 * same term twice is a violation too, because the server has then forgotten its first leadership.
 */
public final class ElectionSafety extends ConsensusInvariant {
  private final Map<Long, Sighting> leaderOfTerm = new HashMap<>();

  public ElectionSafety() {
    super(
        "raft/election-safety",
        "Two leaders of the same term can both accept writes, and one of them could overwrite"
            + " what the other has confirmed to a client.",
        RaftFactSummarizer::leaderOfTerm,
        List.of(BecameLeader.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof BecameLeader elected) {
      Sighting now = verdicts.sighting();
      Sighting first = leaderOfTerm.putIfAbsent(elected.term(), now);
      if (first != null && first.node().equals(node)) {
        verdicts.violated(
            List.of(first, now), "%s was elected leader of term %d twice", node, elected.term());
      } else if (first != null) {
        verdicts.violated(
            List.of(first, now),
            "term %d has two leaders, %s and %s",
            elected.term(),
            first.node(),
            node);
      }
    }
  }
}
