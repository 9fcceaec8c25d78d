package dev.faultline.explore.search;

import java.time.Duration;
import java.util.Optional;

/**
 * When a search gives up, and what it may use.
 *
 * @param bytes of its own data, by an estimate that does not depend on the JVM
 * @param jobs the number of threads, which does not affect the result
 */
public record SearchLimits(int depth, long states, long bytes, Optional<Duration> time, int jobs) {
  /** Leaves room for growing tables, and for the garbage collector. */
  private static final double SHARE_OF_HEAP = 0.6;

  /** Returns the limits of this machine alone. */
  public static SearchLimits ofMachine() {
    return new SearchLimits(
        Integer.MAX_VALUE,
        Long.MAX_VALUE,
        (long) (SHARE_OF_HEAP * Runtime.getRuntime().maxMemory()),
        Optional.empty(),
        Runtime.getRuntime().availableProcessors());
  }
}
