package dev.faultline.metrics;

import dev.faultline.check.Verdict;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Tally.Span;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * An availability or latency limit that can be evaluated on any time interval of a run; {@link
 * WindowedThreshold} uses it.
 *
 * @param expected the limit as text
 * @param tolerated the share of operations that may miss the limit
 * @param sample the operations that a pass needs
 * @param covers selects the operations to which the limit applies
 * @param reader evaluates those operations; empty if they have no such metric
 */
record SloGate(
    String expected,
    double tolerated,
    RequiredSampleSize sample,
    Predicate<LedgerEntry> covers,
    BiFunction<OperationStats, Span, Optional<SloGateMeasurement>> reader) {

  /** Evaluates the limit on the operations of a time interval; empty if there is no such metric. */
  Optional<SloGateMeasurement> read(OperationStats stats, Span span, CoordinatedOmission omitted) {
    Optional<SloGateMeasurement> reading = reader.apply(stats, span);
    if (reading.isEmpty() && omitted.exceeds(tolerated, span)) {
      return Optional.of(new SloGateMeasurement(Verdict.UNDECIDED, 0, CoordinatedOmission.WHY));
    }
    return reading.map(found -> omitted.limit(found, tolerated, span));
  }
}
