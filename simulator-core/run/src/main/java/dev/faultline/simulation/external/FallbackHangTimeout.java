package dev.faultline.simulation.external;

import java.time.Duration;

/**
 * The hang timeout of the runs that nobody watches, such as repetitions: the longest finite one of
 * any watched run.
 */
public final class FallbackHangTimeout {
  /** Applies until a run has been watched. */
  public static final FallbackHangTimeout INITIAL = new FallbackHangTimeout(0);

  private static final Duration DEFAULT = Duration.ofSeconds(30);

  private final long longestNanos;

  private FallbackHangTimeout(long longestNanos) {
    this.longestNanos = longestNanos;
  }

  /** Returns what applies after a run has been watched with a timeout. */
  public FallbackHangTimeout after(Duration timeout) {
    // A run in a debugger has no timeout, which must not apply to the later runs of this JVM.
    return timeout.toNanos() < Long.MAX_VALUE && timeout.toNanos() > longestNanos
        ? new FallbackHangTimeout(timeout.toNanos())
        : this;
  }

  public Duration duration() {
    return longestNanos == 0 ? DEFAULT : Duration.ofNanos(longestNanos);
  }
}
