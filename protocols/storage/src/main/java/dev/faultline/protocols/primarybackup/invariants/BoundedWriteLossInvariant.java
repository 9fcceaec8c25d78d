package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Lag;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.SteppedDown;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a promotion loses no more acknowledged writes than the lag that the old primary had
 * last reported. Writes that it acknowledges after the promotion add to the loss, not to the lag.
 */
final class BoundedWriteLossInvariant extends NamedInvariant {
  private final LostWriteDetector<Sighting> lostWrites = new LostWriteDetector<>();
  private final Map<Promoted, Allowance> allowances = new HashMap<>();
  private final Map<Promoted, Long> lost = new HashMap<>();

  /** The latest primary of each group, until that server steps down. */
  private final Map<Integer, NodeId> primaries = new HashMap<>();

  private final Map<Integer, Long> lastLags = new HashMap<>();

  private record Allowance(long lag, Sighting promotion) {}

  BoundedWriteLossInvariant() {
    super(
        ReplicationFactSummarizer.GROUP,
        "loss-within-lag",
        "Operators use the replication lag to estimate what a failover will lose. A primary that continues alongside its successor can lose any number of writes.",
        List.of(Promoted.class, SteppedDown.class, Lag.class, Acknowledged.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Promoted promoted -> {
        allowances.put(
            promoted,
            new Allowance(lastLags.getOrDefault(promoted.group(), 0L), verdicts.sighting()));
        primaries.put(promoted.group(), node);
      }
      case SteppedDown down -> primaries.remove(down.group(), node);
      case Lag(int group, long value) when node.equals(primaries.get(group)) ->
          lastLags.put(group, value);
      default -> {}
    }
    for (LostWriteDetector.Loss<Sighting> loss : lostWrites.on(fact, verdicts.sighting())) {
      Allowance allowed = Objects.requireNonNull(allowances.get(loss.by()));
      long count = lost.merge(loss.by(), 1L, Long::sum);
      if (count == allowed.lag() + 1) {
        verdicts.violated(
            inOrder(loss.evidence(), allowed.promotion()),
            ViolationMessage.of(
                "%s was promoted with a replication lag of %d, but lacks %d of the writes that %s acknowledged",
                allowed.promotion().node(), allowed.lag(), count, loss.evidence().node()));
      }
    }
  }
}
