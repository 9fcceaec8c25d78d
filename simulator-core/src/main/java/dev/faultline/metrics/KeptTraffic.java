package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Disruptions;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Outcome;
import dev.faultline.history.Readings;
import dev.faultline.history.Slots;
import dev.faultline.history.Tally;
import dev.faultline.work.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Traffic by its history: on demand, it feeds the counters that a {@link Tallier} feeds during the
 * run. Times are virtual nanoseconds.
 */
record KeptTraffic(List<Operation> history, Readings readings, long until, long planned)
    implements Traffic {

  /** The entries of the fault phase, by invocation. */
  Stream<LedgerEntry> entries() {
    // What is due at the very moment at which a violation stops the run has fallen due too.
    long end = Math.max(planned, readings.period().until());
    return history.stream()
        .filter(operation -> operation.intended() < end && operation.intended() <= until)
        .map(readings.ledger()::entryOf);
  }

  private Stream<LedgerEntry> afterWarmUp() {
    return entries().filter(entry -> entry.operation().intended() >= readings.period().from());
  }

  private OperationCounter counted() {
    OperationCounter counter = new OperationCounter();
    entries().forEach(counter::add);
    return counter;
  }

  @Override
  public ClassCounts classes() {
    return counted().classes();
  }

  @Override
  public Tally.Outcomes outcomes() {
    return counted().outcomes();
  }

  @Override
  public SortedMap<String, Long> answers() {
    return counted().answers();
  }

  @Override
  public long clientBusy() {
    return history.stream()
        .filter(operation -> operation.intended() < until && operation.isClientBusy())
        .count();
  }

  @Override
  public boolean anySucceeded() {
    return entries().anyMatch(entry -> entry.operation().outcome() instanceof Outcome.Ok<?>);
  }

  @Override
  public Slots slots() {
    Slots slots = new Slots(new Period(0, planned, Windows.of(planned).length()));
    entries().forEach(slots::add);
    return slots;
  }

  @Override
  public SortedMap<String, Tally.Served> byKind() {
    KindCounter kinds = new KindCounter();
    afterWarmUp().forEach(kinds::add);
    return KindCounter.named(kinds.counts(), readings);
  }

  @Override
  public OperationStats measured() {
    OperationStats stats = OperationStats.empty();
    afterWarmUp().forEach(stats::add);
    return stats;
  }

  @Override
  public Disruptions disruptions() {
    DisruptionCounter counter =
        new DisruptionCounter(
            readings.ledger().faults(), Math.max(planned, readings.period().until()));
    entries()
        .sorted(
            Comparator.comparing((LedgerEntry entry) -> entry.cutOffAfter().isPresent())
                .thenComparingLong(entry -> entry.operation().completed()))
        .forEachOrdered(counter::add);
    return counter.disruptions(readings.ledger().firstActed(), until);
  }

  @Override
  public Availability availability() {
    ClassCounts counts = new ClassCounts();
    afterWarmUp().forEach(counts::add);
    return Availability.of(
        counts, Windows.of(until), windows().counts(), disruptions(), readings.period().from());
  }

  @Override
  public List<Map<BusinessOutcome, Long>> businessPerWindow() {
    return windows().business();
  }

  private WindowCounter windows() {
    WindowCounter counter = new WindowCounter(Windows.of(until), until);
    if (until > 0) {
      entries().forEach(counter::add);
    }
    return counter;
  }

  @Override
  public List<Optional<Latency>> latencyPerWindow() {
    return Latency.perWindow(entries().map(LedgerEntry::operation).toList(), Windows.of(until));
  }
}
