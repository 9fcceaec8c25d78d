package dev.faultline.metrics;

import dev.faultline.check.Verdict;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Tally.Span;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * A limit on the operations of some span of a run, as a {@link ScopedThreshold} applies it.
 *
 * @param expected the limit in words
 * @param tolerated the share of operations that may miss it
 * @param covers which operations it is about
 * @param reader judges those; empty where they have no such figure
 */
record Gate(
    String expected,
    double tolerated,
    Predicate<LedgerEntry> covers,
    BiFunction<OperationStats, Span, Optional<GateReading>> reader) {

  /** Judges the operations that were due in a span; empty where there is nothing to say. */
  Optional<GateReading> read(OperationStats stats, Span span, OmittedLoad omitted) {
    Optional<GateReading> reading = reader.apply(stats, span);
    if (reading.isEmpty() && omitted.exceeds(tolerated, span)) {
      return Optional.of(new GateReading(Verdict.UNDECIDED, 0, OmittedLoad.WHY));
    }
    return reading.map(found -> omitted.limit(found, tolerated, span));
  }
}
