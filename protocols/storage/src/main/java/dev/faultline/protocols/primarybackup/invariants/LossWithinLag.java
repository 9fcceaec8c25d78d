package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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
 * A promotion loses no more acknowledged writes than the lag that the old primary had measured by
 * then. What that one acknowledges afterwards adds to the loss, and not to the lag.
 */
final class LossWithinLag extends Promise {
  private final Losses<Sighting> losses = new Losses<>();
  private final Map<Promoted, Allowance> allowances = new HashMap<>();
  private final Map<Promoted, Long> lost = new HashMap<>();

  /** By group: its latest primary until that steps down, and what it measured last. */
  private final Map<Integer, NodeId> primaries = new HashMap<>();

  private final Map<Integer, Long> lags = new HashMap<>();

  private record Allowance(long lag, Sighting promotion) {}

  LossWithinLag() {
    super(
        "loss-within-lag",
        "Operators read from the replication lag what a failover will cost. A primary that goes on beside its successor loses writes without limit.",
        List.of(Promoted.class, SteppedDown.class, Lag.class, Acknowledged.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Promoted promoted -> {
        allowances.put(
            promoted, new Allowance(lags.getOrDefault(promoted.group(), 0L), verdicts.sighting()));
        primaries.put(promoted.group(), node);
      }
      case SteppedDown down -> primaries.remove(down.group(), node);
      case Lag(int group, long value) when node.equals(primaries.get(group)) ->
          lags.put(group, value);
      default -> {}
    }
    for (Losses.Loss<Sighting> loss : losses.on(fact, verdicts.sighting())) {
      Allowance allowed = Objects.requireNonNull(allowances.get(loss.by()));
      long count = lost.merge(loss.by(), 1L, Long::sum);
      if (count == allowed.lag() + 1) {
        verdicts.violated(
            inOrder(loss.evidence(), allowed.promotion()),
            "%s took over at a lag of %d, and lacks %d of the writes that %s acknowledged",
            allowed.promotion().node(),
            allowed.lag(),
            count,
            loss.evidence().node());
      }
    }
  }
}
