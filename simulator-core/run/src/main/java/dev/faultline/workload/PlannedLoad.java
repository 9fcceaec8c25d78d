package dev.faultline.workload;

import dev.faultline.values.Hash;
import java.time.Duration;

/** Estimates the size of a workload before it runs. */
public final class PlannedLoad {

  private PlannedLoad() {}

  /**
   * Returns whether an open loop schedules more than this many operations in a period. It is false
   * for a closed loop, whose rate depends on the system.
   */
  public static boolean exceeds(WorkloadSettings load, Duration period, long operations) {
    if (load.isClosedLoop()) {
      return false;
    }
    ArrivalSchedule schedule = ArrivalSchedule.of(load.withClients(1), 0, 0);
    long end = period.toNanos();
    long time = 0;
    for (long count = 0; count <= operations && time < end; count++) {
      time = schedule.after(time, Hash.mix(count + 1));
    }
    return time < end;
  }
}
