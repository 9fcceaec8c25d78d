package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that within one term, a leader's match index for a follower never decreases (paper, figure
 * 2, "increases monotonically"). In raftos, reordered responses lowered it (issue 25). The index
 * starts anew if the follower leaves and rejoins.
 */
public final class MonotonicMatchIndexInvariant extends ConsensusInvariant {
  private static final String LOWERED =
      "in term %d, leader %s lowered the match index of %s from %d to %d";
  private static final String REPEATED =
      "in term %d, leader %s lowered the match index of %s from %d, and raised it to %d again";

  private final NodeIdMap<Map<NodeId, Sighting>> latest = new NodeIdMap<>();

  public MonotonicMatchIndexInvariant() {
    super(
        "raft/match-grows",
        "The match index tells the leader how much a follower has stored. If it decreases, the"
            + " leader waits for replicas that already exist, and so do its clients.",
        RaftFactSummarizer::matchIndexInTerm,
        List.of(Matched.class, Configured.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Configured configured) {
      latest
          .getOrDefault(node, Map.of())
          .keySet()
          .removeIf(follower -> configured.configuration().member(follower).isEmpty());
    } else if (fact instanceof Matched matched) {
      Sighting now = verdicts.sighting();
      Sighting before =
          latest.computeIfAbsent(node, leader -> new HashMap<>()).put(matched.follower(), now);
      if (before != null
          && before.fact() instanceof Matched earlier
          && earlier.term() == matched.term()
          && matched.index() <= earlier.index()) {
        verdicts.violated(
            List.of(before, now),
            ViolationMessage.withSignature(
                LOWERED,
                matched.index() < earlier.index() ? LOWERED : REPEATED,
                matched.term(),
                node,
                matched.follower(),
                earlier.index(),
                matched.index()));
      }
    }
  }
}
