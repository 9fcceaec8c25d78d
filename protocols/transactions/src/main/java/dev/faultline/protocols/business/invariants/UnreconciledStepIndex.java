package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.LedgerEntryDeduplicator;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The late and duplicate executions that reconciliation has neither compensated nor escalated. */
final class UnreconciledStepIndex {
  private final LedgerEntryDeduplicator reported = new LedgerEntryDeduplicator();
  private final Map<Key, Deque<Sighting>> open = new LinkedHashMap<>();

  private record Key(Txid id, String step) {}

  /** Adds a report, and returns false if it only repeats an earlier one, as after a restart. */
  boolean add(Unmatched report, Sighting seen) {
    if (!reported.advance(seen.node(), report.line())) {
      return false;
    }
    Deque<Sighting> ofStep =
        open.computeIfAbsent(new Key(report.id(), report.step()), key -> new ArrayDeque<>());
    switch (report) {
      case UnmatchedEffect effect -> ofStep.add(seen);
      case Reconciled reconciled -> ofStep.poll();
    }
    return true;
  }

  /** Reports the first open effect that is a duplicate, or the first that is late. */
  void requireNone(boolean duplicate, Verdicts verdicts) {
    for (Deque<Sighting> ofStep : open.values()) {
      for (Sighting seen : ofStep) {
        if (seen.fact() instanceof UnmatchedEffect effect && effect.duplicate() == duplicate) {
          verdicts.violated(
              List.of(seen),
              duplicate
                  ? "%s executed the step %s for %s a second time, and that was never compensated"
                  : "%s executed the step %s for %s after the order had abandoned it, and that was never compensated",
              seen.node(),
              effect.step(),
              effect.id());
          return;
        }
      }
    }
  }
}
