package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.RunMeasurements;
import dev.faultline.work.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The traffic statistics of a run that kept its history. Times are virtual nanoseconds. */
record HistoryBasedTrafficStats(
    List<Operation> history,
    RunMeasurements readings,
    long until,
    long planned,
    List<FaultSpan> faults)
    implements ClientStatistics {

  /** Returns the ledger entries of the fault phase's operations, in order of invocation. */
  Stream<LedgerEntry> entries() {
    // An operation scheduled at the instant at which a violation stops the run counts too.
    long end = Math.max(planned, readings.period().until());
    return history.stream()
        .filter(operation -> operation.intended() < end && operation.intended() <= until)
        .map(readings.ledger()::entryOf);
  }

  /** Returns the totals counted during the run, or else computes them from the history. */
  @Override
  public OperationSummary.Breakdown breakdown() {
    return readings.ledger().totals().orElseGet(() -> count(entries(), faults));
  }

  /** A history cannot be run again, so the part before its faults stands in for the baseline. */
  private OperationSummary.Breakdown count(Stream<LedgerEntry> entries, List<FaultSpan> injected) {
    long first = injected.stream().mapToLong(FaultSpan::from).min().orElse(until);
    OperationStatsAccumulator totals =
        new OperationStatsAccumulator(new Period(readings.period().from(), planned, 1));
    totals.use(() ->
        OperationStatsAccumulator.serviceLevels(
            count(entries().filter(entry -> entry.operation().completed() < first), List.of())));
    entries
        .sorted(Comparator.comparingLong(entry -> entry.operation().completed()))
        .forEachOrdered(totals::add);
    return totals.breakdown(until, injected, List.of());
  }

  @Override
  public SortedMap<String, OperationSummary.Served> byKind() {
    OperationKindCounter kinds = new OperationKindCounter();
    long from = serviceLevels().measuredFrom();
    entries().filter(entry -> entry.operation().intended() >= from).forEach(kinds::add);
    return OperationKindCounter.named(kinds.counts(), readings);
  }

  @Override
  public Availability availability() {
    // The summary, the charts and the page ask for it dozens of times.
    List<Object> inputs =
        List.of(history, readings.ledger(), readings.period(), until, planned, faults);
    return RunAnalyses.once(Availability.class, readings, inputs, this::computeAvailability);
  }

  private Availability computeAvailability() {
    OperationSummary.Breakdown totals = breakdown();
    return Availability.of(
        totals.measured().counts(),
        Windows.of(until),
        windows().counts(),
        OperationStatsAccumulator.serviceLevels(totals).outageSpans(),
        readings.period().from());
  }

  @Override
  public List<Map<BusinessOutcome, Long>> businessPerWindow() {
    return windows().business();
  }

  private WindowedOperationCounter windows() {
    WindowedOperationCounter counter = new WindowedOperationCounter(Windows.of(until), until);
    if (until > 0) {
      entries().forEach(counter::add);
    }
    return counter;
  }

  @Override
  public List<Optional<Latency>> latencyPerWindow() {
    return Latency.perWindow(
        entries().filter(LedgerEntry::succeeded).map(LedgerEntry::operation).toList(),
        Windows.of(until));
  }
}
