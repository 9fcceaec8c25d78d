package dev.faultline.scenario.fault;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Baseline timings: the maximum durations in a scenario while no fault is active.
 *
 * @param latency the one-way latency of a message
 * @param sync the duration of a disk sync
 * @param service the time that a server takes to handle a message
 */
public record BaselineTimings(Duration latency, Duration sync, Duration service) {
  /** The latency of a lost message. */
  public static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

  /** Returns the longer of the service time and the sync time. */
  public Duration step() {
    return sync.compareTo(service) > 0 ? sync : service;
  }

  static Duration times(Duration time, double factor) {
    return Duration.ofNanos((long) (time.toNanos() * factor));
  }
}
