package dev.faultline.simulation;

import dev.faultline.values.Durations;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;

/** The operations scheduled in a range of {@link Cohorts} slots. */
record GoodputSample(long from, long to, Cohort cohort) {
  /** Converts nanoseconds to slots, rounding up. */
  static long slots(long nanos) {
    return Math.ceilDiv(nanos, Cohorts.SLOT_NANOS);
  }

  /** Formats a number of slots as a duration. */
  static String time(long slots) {
    return Durations.format(slots * Cohorts.SLOT_NANOS);
  }
}
