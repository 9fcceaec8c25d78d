package dev.faultline.scenario.fault;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * How long things take at most in a scenario where no fault is.
 *
 * @param latency the way of a message
 * @param sync of a disk
 * @param service what a server takes over a message
 */
public record Norm(Duration latency, Duration sync, Duration service) {
  /** How long a lost message takes. */
  public static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

  /** What a server takes over a message or a sync. */
  public Duration step() {
    return sync.compareTo(service) > 0 ? sync : service;
  }

  /** So many times as long. */
  static Duration times(Duration time, double factor) {
    return Duration.ofNanos((long) (time.toNanos() * factor));
  }
}
