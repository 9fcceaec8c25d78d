package dev.faultline.simulation.external;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Measures how long an external process has spent on one request. It does not count time spent
 * waiting for a processor, so load on the machine causes no false alarm.
 */
public final class HangTimer {
  /** The time between two calls of {@link #poll}. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private long lastCpuNanos = -1;
  private long spentNanos;

  /** Takes the total CPU time of the process, and returns the time that it has spent. */
  public Duration poll(long cpuNanos, BooleanSupplier isAsleep) {
    if (lastCpuNanos >= 0) {
      long used = cpuNanos - lastCpuNanos;
      // A process that used nothing is blocked, unless the machine is busy. One that used more
      // than the interval had other threads at work, such as a compiler's.
      spentNanos +=
          used == 0 && isAsleep.getAsBoolean()
              ? POLL_INTERVAL.toNanos()
              : Math.clamp(used, 0, POLL_INTERVAL.toNanos());
    }
    lastCpuNanos = cpuNanos;
    return Duration.ofNanos(spentNanos);
  }
}
