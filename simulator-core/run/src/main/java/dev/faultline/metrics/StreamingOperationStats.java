package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Latencies;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.work.Period;
import dev.faultline.workload.Counter;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An operation counter: it summarizes operations as they end, in bounded space. */
public final class StreamingOperationStats implements Counter {
  private final Period period;
  private final OperationStatsAccumulator totals;
  private final OperationKindCounter kinds = new OperationKindCounter();
  private final WindowedOperationCounter windows;
  private final Latencies[] latencyPerWindow;

  /** Creates a counter that adds to these totals, and also counts over time and by kind. */
  public StreamingOperationStats(Period period, OperationStatsAccumulator totals) {
    int count = period.windowsBefore(period.until());
    this.period = period;
    this.windows =
        new WindowedOperationCounter(new Windows(period.window(), count), period.until());
    this.latencyPerWindow =
        Stream.generate(Latencies::coarse).limit(count).toArray(Latencies[]::new);
    this.totals = totals;
    totals.alsoMeasure(kinds::add);
  }

  @Override
  public void started(long now) {}

  @Override
  public void ended(Operation operation, boolean started) {
    add(LedgerEntry.of(operation));
  }

  @Override
  public void ended(LedgerEntry entry, boolean started) {
    ended(entry, started, new OperationLabels());
  }

  /** Counts an operation without labels. */
  public void add(LedgerEntry entry) {
    ended(entry, entry.type() != OperationClass.NEVER_STARTED);
  }

  /** Counts an operation that has ended; operations must be added in order of completion. */
  @Override
  public void ended(LedgerEntry entry, boolean started, OperationLabels labels) {
    long due = entry.operation().intended();
    if (due >= period.until()) {
      return;
    }
    totals.add(entry, started, labels);
    int window = windows.add(entry);
    if (entry.succeeded()) {
      latencyPerWindow[window].add(entry.latency());
    }
  }

  /** Returns the summary of a fault-free run that ended at {@code end}, in virtual nanoseconds. */
  public OperationSummary tally(long end) {
    return tally(end, List.of());
  }

  /** Returns the summary of a run with faults. */
  public OperationSummary tally(long end, List<FaultSpan> faults) {
    int count = period.windowsBefore(end);
    List<Availability.Counts> counts = windows.counts();
    OperationSummary.Breakdown breakdown =
        totals.breakdown(end, faults, windows.business().subList(0, count));
    OperationStats measured = breakdown.measured();
    return new OperationSummary(
        breakdown.outcomes(),
        breakdown.answers(),
        measured.counts().counted(),
        measured.latencies(),
        measured.counts().of(OperationClass.NEVER_STARTED),
        IntStream.range(0, count)
            .mapToObj(i ->
                new OperationSummary.Window(
                    counts.get(i).due(), latencyPerWindow[i], counts.get(i).completed()))
            .toList(),
        kinds.counts(),
        breakdown);
  }
}
