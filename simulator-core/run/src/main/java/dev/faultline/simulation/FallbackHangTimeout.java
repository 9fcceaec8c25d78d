package dev.faultline.simulation;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The hang timeout of the runs that nobody watches, such as repetitions: the longest finite one of
 * any watched run.
 */
public final class FallbackHangTimeout {
  private static final Duration DEFAULT = Duration.ofSeconds(30);

  private final AtomicLong longestNanos = new AtomicLong();

  /** Notes the timeout of a watched run. */
  public void observe(Duration timeout) {
    // A run in a debugger has no timeout, which must not apply to the later runs of this JVM.
    if (timeout.toNanos() < Long.MAX_VALUE) {
      longestNanos.accumulateAndGet(timeout.toNanos(), Math::max);
    }
  }

  public Duration get() {
    long longest = longestNanos.get();
    return longest == 0 ? DEFAULT : Duration.ofNanos(longest);
  }
}
