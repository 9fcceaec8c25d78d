package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Tally;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Map;

/** Counts what gates need as operations end, whether or not a history is kept. */
public final class LedgerTotals {
  private final Period period;
  private final OperationCounter operations = new OperationCounter();
  private final OperationStats measured = OperationStats.empty();
  private final DisruptionCounter disruptions;

  /** For a run that notes its faults there as they happen. */
  public LedgerTotals(Period period, FaultTimes faults) {
    this(period, faults, Long.MAX_VALUE, false);
  }

  /**
   * The same for a known workload.
   *
   * @param timeout of operations, nanoseconds; it bounds the memory
   */
  public LedgerTotals(Period period, FaultTimes faults, long timeout, boolean closedLoop) {
    this.period = period;
    this.disruptions = new DisruptionCounter(faults, period, timeout, closedLoop);
  }

  /** Counts an entry; they come in the order in which they ended. */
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
   * What was counted when the run is over. Times are virtual nanoseconds.
   *
   * @param firstActed when the first fault began that had an effect
   * @param business the business outcomes over time, where they were counted
   */
  public Tally.Breakdown breakdown(
      long end, long firstActed, List<Map<BusinessOutcome, Long>> business) {
    return new Tally.Breakdown(
        operations.classes(),
        operations.outcomes(),
        operations.answers(),
        operations.clientBusy(),
        operations.anyAnswered(),
        measured,
        business,
        disruptions.disruptions(firstActed, Math.min(end, period.until())));
  }
}
