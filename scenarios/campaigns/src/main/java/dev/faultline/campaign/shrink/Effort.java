package dev.faultline.campaign.shrink;

import java.time.Duration;

/**
 * The limits for shrinking one failure.
 *
 * @param runs how many scenarios are run at most
 * @param time the CPU time limit; a result that it cuts short is marked as such
 */
public record Effort(long runs, Duration time) {
  /** The default limits, which are enough to shrink most failures fully. */
  public static final Effort USUAL = new Effort(60_000, Duration.ofMinutes(2));

  public Effort {
    if (runs < 1) {
      throw new IllegalArgumentException("runs must be at least 1, got " + runs);
    }
  }

  public Effort withRuns(long other) {
    return new Effort(other, time);
  }

  public Effort within(Duration other) {
    return new Effort(runs, other);
  }
}
