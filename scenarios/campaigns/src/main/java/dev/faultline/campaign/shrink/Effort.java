package dev.faultline.campaign.shrink;

import java.time.Duration;

/**
 * How much a failure is worth.
 *
 * @param runs how many scenarios are run at most
 * @param time for how long a thread may work on it; it only cuts, and the result says so
 */
public record Effort(long runs, Duration time) {
  /** Enough for most failures to become as small as they can. */
  public static final Effort USUAL = new Effort(60_000, Duration.ofMinutes(2));

  public Effort {
    if (runs < 1) {
      throw new IllegalArgumentException("runs is at least 1, got " + runs);
    }
  }

  /** The limit of time, by the name that it had while it was one of the clock on the wall. */
  public Duration wall() {
    return time;
  }

  /** The same with another number of runs. */
  public Effort withRuns(long other) {
    return new Effort(other, time);
  }

  /** The same with another limit of time. */
  public Effort within(Duration other) {
    return new Effort(runs, other);
  }
}
