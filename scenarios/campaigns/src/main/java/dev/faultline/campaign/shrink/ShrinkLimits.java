package dev.faultline.campaign.shrink;

import java.time.Duration;

/**
 * The limits for shrinking one failure.
 *
 * @param runs how many scenarios are run at most
 * @param time the CPU time limit; a result that it cuts short is marked as such
 */
public record ShrinkLimits(long runs, Duration time) {
  /** The default limits, which are enough to shrink most failures fully. */
  public static final ShrinkLimits USUAL = new ShrinkLimits(60_000, Duration.ofMinutes(2));

  public ShrinkLimits {
    if (runs < 1) {
      throw new IllegalArgumentException("runs must be at least 1, got " + runs);
    }
  }

  public ShrinkLimits withRuns(long other) {
    return new ShrinkLimits(other, time);
  }

  public ShrinkLimits within(Duration other) {
    return new ShrinkLimits(runs, other);
  }
}
