package dev.faultline.simulation;

import dev.faultline.values.Durations;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;

/** The operations that were due from one slot of {@link Cohorts} to another. */
record GoodputSample(long from, long to, Cohort cohort) {
  /** A time in slots, rounded up. */
  static long slots(long nanos) {
    return Math.ceilDiv(nanos, Cohorts.SLOT_NANOS);
  }

  /** So many slots, as a duration for a message. */
  static String time(long slots) {
    return Durations.format(slots * Cohorts.SLOT_NANOS);
  }
}
