package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * If two logs contain an entry with the same index and term, they are identical up to there (paper,
 * figure 3, "Log Matching"). It is enough that any two entries of the same index and term hold the
 * same command and follow entries of the same term: the rest is induction.
 */
public final class LogMatching implements Invariant {
  private final LogPositionMap<Sighting> first = new LogPositionMap<>();

  @Override
  public String name() {
    return "raft/log-matching";
  }

  @Override
  public String reason() {
    return "Servers compare only the last entries of their logs to see that everything before is"
        + " the same. If that can be wrong, they go on with different data and do not notice.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.commandOfPosition(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Appended.class);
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
