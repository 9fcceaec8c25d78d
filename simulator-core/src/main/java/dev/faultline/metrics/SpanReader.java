package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally.Span;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a gate in any span of a run that kept its history. Times are virtual nanoseconds. */
final class SpanReader {
  private final NavigableMap<Long, List<LedgerEntry>> byDue;
  private final Gate gate;
  private final OmittedLoad omitted;
  private final long longest;

  SpanReader(Gate gate, OmittedLoad omitted, Ending ending) {
    Readings readings = ending.readings();
    this.gate = gate;
    this.omitted = omitted;
    this.byDue =
        ending.history().stream()
            .filter(operation -> readings.period().contains(operation.intended()))
            .collect(
                Collectors.groupingBy(
                    operation -> operation.intended(),
                    TreeMap::new,
                    Collectors.mapping(readings.ledger()::entryOf, Collectors.toList())));
    this.longest = dueIn(0, Long.MAX_VALUE).mapToLong(LedgerEntry::latency).max().orElse(0);
  }

  /** The entries that were due in some time, after the warm-up. */
  Stream<LedgerEntry> dueIn(long from, long to) {
    return byDue.subMap(from, to).values().stream().flatMap(List::stream);
  }

  /** Of the operations that were due in a span; empty where there is nothing to say. */
  Optional<GateReading> read(Span span) {
    return read(span, dueIn(span.from(), span.to()));
  }

  /** The same with those that were open at its beginning. */
  Optional<GateReading> readWithOpen(Span span) {
    return read(
        span,
        dueIn(span.from() - longest, span.to())
            .filter(entry -> entry.operation().completed() >= span.from()));
  }

  private Optional<GateReading> read(Span span, Stream<LedgerEntry> entries) {
    OperationStats stats = OperationStats.empty();
    entries.filter(gate.covers()).forEach(stats::add);
    String where = "in " + Measured.span(span.from(), span.to()) + ", ";
    return gate.read(stats, span, omitted).map(reading -> reading.saying(where + reading.words()));
  }
}
