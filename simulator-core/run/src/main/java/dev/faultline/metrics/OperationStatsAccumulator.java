package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Counted;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Outcome;
import dev.faultline.history.Tally;
import dev.faultline.work.Period;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Accumulates the operation counts, latencies and outages of a run, with or without a history. */
public final class OperationStatsAccumulator {
  private final Period period;
  private final ClassCounts classes = new ClassCounts();
  private final SortedMap<String, Long> answers = new TreeMap<>();
  private final OperationStats measured = OperationStats.empty();
  private final OutageAndLossCounter disruptions;
  private long unknown;
  private long queued;
  private long clientBusy;
  private boolean anyAnswered;

  /** Creates totals for a run that records its faults in {@code faults} as they happen. */
  public OperationStatsAccumulator(Period period, FaultTimes faults) {
    this(period, faults, Long.MAX_VALUE, false);
  }

  /** Creates totals for a workload with a known timeout (nanoseconds), which bounds memory. */
  public OperationStatsAccumulator(
      Period period, FaultTimes faults, long timeout, boolean closedLoop) {
    this.period = period;
    this.disruptions = new OutageAndLossCounter(faults, period, timeout, closedLoop);
  }

  /** Declares, before the first operation, that a long time without a success is no outage. */
  public void ignoreOutages() {
    disruptions.ignoreOutages();
  }

  /** Counts an operation that has ended; operations must be added in order of completion. */
  public void add(LedgerEntry entry) {
    long due = entry.operation().intended();
    if (due < period.until()) {
      classes.add(entry);
      countOutcome(entry);
      disruptions.add(entry);
      if (due >= period.from()) {
        measured.add(entry);
      }
    }
  }

  private void countOutcome(LedgerEntry entry) {
    Operation operation = entry.operation();
    if (operation.outcome() instanceof Outcome.Ok<?> answer && entry.cutOffAfter().isEmpty()) {
      anyAnswered = true;
      if (answer.result() instanceof Counted counted) {
        answers.merge(counted.countedAs(), 1L, Long::sum);
      }
    } else if (!(operation.outcome() instanceof Outcome.Failed<?>)) {
      unknown++;
    } else if (operation.isClientBusy()) {
      clientBusy++;
    } else if (entry.cutOffAfter().isPresent()) {
      queued++;
    }
  }

  /**
   * Returns the totals of the finished run. Times are virtual nanoseconds.
   *
   * @param firstEffectiveFault when the first fault began that had an effect
   * @param business the business outcomes over time, where they were counted
   */
  public Tally.Breakdown breakdown(
      long end, long firstEffectiveFault, List<Map<BusinessOutcome, Long>> business) {
    long ok = classes.of(OperationClass.SUCCEEDED) + classes.of(OperationClass.REFUSED);
    long waiting = clientBusy + queued;
    return new Tally.Breakdown(
        classes,
        new Tally.Outcomes(ok, classes.total() - ok - unknown - waiting, unknown, waiting),
        Collections.unmodifiableSortedMap(answers),
        clientBusy,
        anyAnswered,
        measured,
        business,
        disruptions.disruptions(firstEffectiveFault, Math.min(end, period.until())));
  }
}
