package dev.faultline.metrics;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary.Span;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An availability or latency limit that can be evaluated on any time interval of a run; {@link
 * WindowedThreshold} uses it.
 *
 * @param expected the limit as text
 * @param sample the operations that the limit needs
 * @param covers selects the operations to which the limit applies
 * @param reader evaluates those operations; empty if they have no such metric
 * @param missingEvidence says why those operations cannot show that the limit holds, if so
 */
record SloGate(
    String expected,
    RequiredSampleSize sample,
    Predicate<LedgerEntry> covers,
    Function<OperationStats, Optional<SloGateMeasurement>> reader,
    BiFunction<OperationStats, Span, Optional<String>> missingEvidence) {}
