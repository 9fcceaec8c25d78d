package dev.faultline.spark.runtime;

import java.time.Duration;

/**
 * Chooses the size of the next range from the speed of the last one. Long ranges cost the driver
 * less; short ones show failures sooner, and leave fewer cores idle at the end.
 */
final class SeedRangeSizer {
  private static final Duration SHORTEST = Duration.ofSeconds(2);
  private static final Duration LONGEST = Duration.ofSeconds(10);
  private static final Duration AT_THE_END = Duration.ofMillis(200);

  /** Limits the damage of an estimate from a few unusually fast seeds. */
  private static final int MAX_GROWTH = 4;

  private final long maxSize;
  private long largest;
  private double nanosPerSeed = Double.POSITIVE_INFINITY;

  SeedRangeSizer(long maxSize) {
    this.maxSize = maxSize;
  }

  void finished(long size, long nanos) {
    largest = Math.max(largest, size);
    nanosPerSeed = Math.max(1.0, (double) nanos / size);
  }

  /**
   * Returns a size from 1 to {@code seedsLeft}.
   *
   * @param inFlight the most ranges that run or wait at once
   * @param elapsedNanos since the first range
   * @param nanosLeft until the time limit
   */
  long next(long seedsLeft, int inFlight, long elapsedNanos, long nanosLeft) {
    long usual = Math.min(LONGEST.toNanos(), Math.max(SHORTEST.toNanos(), elapsedNanos / 10));
    long share = Math.min(seeds(Math.min(usual, nanosLeft / 4)), seedsLeft / inFlight);
    long size = Math.max(share, seeds(AT_THE_END.toNanos()));
    long limit = Math.min(seedsLeft, Math.min(maxSize, MAX_GROWTH * largest));
    return Math.max(1, Math.min(size, limit));
  }

  private long seeds(long nanos) {
    return (long) (nanos / nanosPerSeed);
  }
}
