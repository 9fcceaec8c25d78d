package dev.faultline.simulation;

import java.time.Duration;

/**
 * The hang timeout of the runs that nobody watches, such as repetitions: the longest finite one of
 * any watched run.
 */
public final class FallbackHangTimeout {
  private static final Duration DEFAULT = Duration.ofSeconds(30);

  /** Watchdogs report again and again, so a lost update does no harm. */
  private volatile long longestNanos;

  /** Notes the timeout of a watched run. */
  public void observe(Duration timeout) {
    // A run in a debugger has no timeout, which must not apply to the later runs of this JVM.
    if (timeout.toNanos() < Long.MAX_VALUE && timeout.toNanos() > longestNanos) {
      longestNanos = timeout.toNanos();
    }
  }

  public Duration get() {
    long longest = longestNanos;
    return longest == 0 ? DEFAULT : Duration.ofNanos(longest);
  }
}
