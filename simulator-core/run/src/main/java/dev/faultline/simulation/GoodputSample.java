package dev.faultline.simulation;

import dev.faultline.values.Durations;
import dev.faultline.workload.ScheduledOperationCounts;
import dev.faultline.workload.ScheduledOperationCounts.Cohort;

/**
 * One goodput window: the operations scheduled in the {@link ScheduledOperationCounts} slots {@code
 * [from, to)}.
 */
record GoodputSample(long from, long to, Cohort cohort) {
  /**
   * Converts nanoseconds to a number of {@link ScheduledOperationCounts} time slots, rounding up.
   */
  static long slots(long nanos) {
    return Math.ceilDiv(nanos, ScheduledOperationCounts.SLOT_NANOS);
  }

  /** Formats a number of {@link ScheduledOperationCounts} time slots as a duration. */
  static String time(long slots) {
    return Durations.format(slots * ScheduledOperationCounts.SLOT_NANOS);
  }
}
