package dev.faultline.simulation;

import dev.faultline.values.Durations;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;

/** One goodput window: the operations scheduled in the {@link Cohorts} slots {@code [from, to)}. */
record GoodputSample(long from, long to, Cohort cohort) {
  /** Converts nanoseconds to a number of {@link Cohorts} time slots, rounding up. */
  static long slots(long nanos) {
    return Math.ceilDiv(nanos, Cohorts.SLOT_NANOS);
  }

  /** Formats a number of {@link Cohorts} time slots as a duration. */
  static String time(long slots) {
    return Durations.format(slots * Cohorts.SLOT_NANOS);
  }
}
