package dev.faultline.metrics;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.history.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first long period in which operations were refused and none succeeded. Operations must
 * be added in order of completion. Times are virtual nanoseconds.
 */
final class RejectionPeriodFinder {
  /** So many refusals without a success are unlikely by chance even if nine in ten are refused. */
  private static final int MIN_REFUSALS = 100;

  private final long shortest;
  private @Nullable Span found;
  private long from;
  private long refusals;

  /** Creates a finder for a fault phase with this planned length. */
  RejectionPeriodFinder(long planned) {
    shortest = planned / 10;
  }

  void add(LedgerEntry entry) {
    if (entry.succeeded()) {
      refusals = 0;
    } else if (entry.type() == OperationClass.REFUSED
        && entry.operation().outcome() instanceof Outcome.Ok<?>) {
      // The other refusals are intended aborts, which come in batches.
      long now = entry.operation().completed();
      from = refusals++ == 0 ? now : from;
      if (refusals >= MIN_REFUSALS
          && now - from >= shortest
          && (found == null || found.from() == from)) {
        found = new Span(from, now);
      }
    }
  }

  Optional<Span> first() {
    return Optional.ofNullable(found);
  }
}
