package dev.faultline.workload;

import dev.faultline.values.Hash;
import java.time.Duration;

/** Estimates the size of a workload before it runs. */
public final class PlannedLoad {

  private PlannedLoad() {}

  /**
   * Returns whether a workload issues more than this many operations in a period.
   *
   * @param latency the time that an operation is assumed to take, which paces a closed loop
   */
  public static boolean exceeds(
      WorkloadSettings load, Duration period, Duration latency, long operations) {
    ArrivalSchedule schedule = ArrivalSchedule.of(load.withClients(1), 0, 0);
    long pause = load.isClosedLoop() ? latency.toNanos() : 0;
    long end = period.toNanos();
    long time = 0;
    for (long count = 0;
        count <= operations && time < end;
        count += Math.max(1, load.closedLoops())) {
      time = schedule.after(time + pause, Hash.mix(count + 1));
    }
    return time < end;
  }
}
