package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.history.RunMeasurements;
import dev.faultline.servicelevel.LatencyObjective;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates an SLO gate on any interval (virtual nanoseconds) of a run that kept its history. */
final class SloGateIntervalEvaluator {
  private final NavigableMap<Long, List<LedgerEntry>> byDue;
  private final SloGate gate;
  private final LatencyObjective objective;
  private final long longest;

  SloGateIntervalEvaluator(SloGate gate, Ending ending) {
    RunMeasurements readings = ending.readings();
    this.gate = gate;
    this.objective = ClientStatistics.of(ending).serviceLevels().objective();
    long from = ClientStatistics.of(ending).serviceLevels().measuredFrom();
    this.byDue =
        ending.history().stream()
            .filter(operation ->
                operation.intended() >= from && readings.period().contains(operation.intended()))
            .collect(
                Collectors.groupingBy(
                    operation -> operation.intended(),
                    TreeMap::new,
                    Collectors.mapping(readings.ledger()::entryOf, Collectors.toList())));
    this.longest = dueIn(0, Long.MAX_VALUE).mapToLong(LedgerEntry::latency).max().orElse(0);
  }

  /** Returns the operations scheduled in {@code [from, to)} that are measured. */
  Stream<LedgerEntry> dueIn(long from, long to) {
    return byDue.subMap(from, to).values().stream().flatMap(List::stream);
  }

  /** Evaluates the gate on the operations scheduled in an interval; empty if it measures none. */
  Optional<SloGateMeasurement> read(Span span) {
    return read(span, dueIn(span.from(), span.to()));
  }

  /**
   * Like {@link #read(Span)}, but includes the operations that were open at the span's start and
   * not yet slow. Among all open ones, those that hang for other reasons are over-represented.
   */
  Optional<SloGateMeasurement> readWithOpen(Span span) {
    return read(
            span,
            dueIn(span.from() - longest, span.to())
                .filter(entry -> entry.operation().completed() >= span.from())
                .filter(entry -> !objective.isMissedBy(span.from() - entry.operation().intended())))
        .map(reading ->
            reading.withText(reading.words() + ", with those that were open at its start"));
  }

  /** Returns why the operations of an interval cannot show that the limit holds, if so. */
  Optional<String> missingEvidence(Span span) {
    return gate.missingEvidence()
        .apply(stats(dueIn(span.from(), span.to())), span)
        .map(why -> where(span) + why);
  }

  private Optional<SloGateMeasurement> read(Span span, Stream<LedgerEntry> entries) {
    return gate.reader()
        .apply(stats(entries))
        .map(reading -> reading.withText(where(span) + reading.words()));
  }

  private OperationStats stats(Stream<LedgerEntry> entries) {
    OperationStats stats = OperationStats.empty();
    entries.filter(gate.covers()).forEach(stats::add);
    return stats;
  }

  private static String where(Span span) {
    return "in " + ThresholdResultBuilder.span(span.from(), span.to()) + ", ";
  }
}
