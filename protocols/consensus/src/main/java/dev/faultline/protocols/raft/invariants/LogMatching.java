package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Checks that two logs with an entry of the same index and term are identical up to that entry
 * (paper, figure 3, "Log Matching"). By induction, it suffices to compare that entry's command and
 * the term of the entry before it.
 */
public final class LogMatching extends ConsensusInvariant {
  private final LogPositionMap<Sighting> first = new LogPositionMap<>();

  public LogMatching() {
    super(
        "raft/log-matching",
        "Servers compare only the last entries of their logs to see that everything before is"
            + " the same. If that can be wrong, they go on with different data and do not notice.",
        RaftFactSummarizer::commandOfPosition,
        List.of(Appended.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Appended appended) {
      Sighting before = first.get(appended.index(), appended.term());
      if (before == null) {
        first.put(appended.index(), appended.term(), verdicts.sighting());
      } else if (!before.fact().equals(appended)) {
        verdicts.violated(
            List.of(before, verdicts.sighting()),
            "the logs of %s and %s differ at or before entry %d of term %d, which both hold",
            before.node(),
            node,
            appended.index(),
            appended.term());
      }
    }
  }
}
