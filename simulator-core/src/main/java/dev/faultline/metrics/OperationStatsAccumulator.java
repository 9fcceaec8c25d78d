package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Tally;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Map;

/**
 * Accumulates the operation counts, latencies and outages that gates need, as operations end,
 * whether or not a history is kept.
 */
public final class OperationStatsAccumulator {
  private final Period period;
  private final OperationCounter operations = new OperationCounter();
  private final OperationStats measured = OperationStats.empty();
  private final DisruptionCounter disruptions;

  /** Creates totals for a run that records its faults in {@code faults} as they happen. */
  public OperationStatsAccumulator(Period period, FaultTimes faults) {
    this(period, faults, Long.MAX_VALUE, false);
  }

  /**
   * Creates totals for a workload whose timeout is known, and whether it is a closed loop.
   *
   * @param timeout of operations, nanoseconds; it bounds the memory
   */
  public OperationStatsAccumulator(
      Period period, FaultTimes faults, long timeout, boolean closedLoop) {
    this.period = period;
    this.disruptions = new DisruptionCounter(faults, period, timeout, closedLoop);
  }

  /** Counts an operation that has ended; operations must be added in order of completion. */
  public void add(LedgerEntry entry) {
    long due = entry.operation().intended();
    if (due < period.until()) {
      operations.add(entry);
      disruptions.add(entry);
      if (due >= period.from()) {
        measured.add(entry);
      }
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
    return new Tally.Breakdown(
        operations.classes(),
        operations.outcomes(),
        operations.answers(),
        operations.clientBusy(),
        operations.anyAnswered(),
        measured,
        business,
        disruptions.disruptions(firstEffectiveFault, Math.min(end, period.until())));
  }
}
