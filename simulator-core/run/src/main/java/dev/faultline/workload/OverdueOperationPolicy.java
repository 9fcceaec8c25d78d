package dev.faultline.workload;

import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;

/**
 * Decides how long an operation must have waited, when the end of the load or run cuts it off, to
 * count against availability. The limits are learned from early successes, because later latencies
 * grow with the very backlog that is to be detected. Times are virtual nanoseconds.
 */
final class OverdueOperationPolicy {

  /**
   * Caps the fixed part of the grace period for operations that are in progress when the run ends.
   * Every run has such operations, and they should not count as lost.
   */
  static final long LONGEST_GRACE = 100_000_000;

  /** The minimum wait that counts as a backlog or a hang, however fast the system was. */
  static final long LONG_WAIT = 1_000_000_000;

  private static final int MEAN_LATENCY_FACTOR = 3;

  private static final int RECENT_RESPONSES = 32;

  /** No success for this many of their mean gaps is a stall, and no chance. */
  private static final int GAPS_OF_A_STALL = 5;

  private static final long UNKNOWN = -1;

  private final long end;
  private final Latencies firstQuarter = Latencies.fine();

  /** The p99 of {@link #firstQuarter}; a crash asks for it once for each queued operation. */
  private long earlyP99 = UNKNOWN;

  private long firstTenth;
  private double firstTenthNanos;
  private long fastest = Long.MAX_VALUE;

  private long firstSuccess = Long.MAX_VALUE;

  /** The longest response time between the start-up and the first fault. */
  private long slowest;

  /** A moving average of the latest response times. */
  private double recentNanos;

  private long successes;
  private long lastSuccess;

  OverdueOperationPolicy(long end) {
    this.end = end;
  }

  /** Records the latency of an operation that has just succeeded. */
  void recordSuccess(Operation success, long firstFault) {
    long now = success.completed();
    long took = now - success.invoked();
    if (now < end && now < firstFault) {
      fastest = Math.min(fastest, took);
      firstSuccess = Math.min(firstSuccess, now);
      slowest = success.invoked() < firstSuccess ? slowest : Math.max(slowest, took);
    }
    if (now < end) {

      recentNanos += ((double) took - recentNanos) / RECENT_RESPONSES;
      successes++;
      lastSuccess = now;
    }
    if (now < end / 4 && now < firstFault) {
      // Only a p99 above half of LONG_WAIT matters; storing 0 for the rest keeps them in cache.
      firstQuarter.add(took < LONG_WAIT / 2 ? 0 : took);
      earlyP99 = UNKNOWN;
    }
    if (now < end / 10) {
      firstTenth++;
      firstTenthNanos += (double) took;
    }
  }

  /** Returns the age below which an operation cut off at the end counts as running, not lost. */
  long grace() {
    return Math.max(typicalLimit(), Math.min(LONGEST_GRACE, end / 100));
  }

  /**
   * Returns the same for the operations in a client's queue. If the system responds as fast as
   * usual, the queue is due to a burst of arrivals, and may be longer.
   *
   * @param responseTime that of the client's latest operations
   */
  long queueGrace(long responseTime) {
    long typical = typicalLimit();
    boolean isUsual = responseTime < typical || isInUsualTail(responseTime, typical);
    return Math.max(typical, Math.min(LONG_WAIT, end / (isUsual ? 10 : 100)));
  }

  /**
   * Returns whether the healthy system had such responses, and as a whole has neither slowed down
   * nor stalled.
   */
  private boolean isInUsualTail(long responseTime, long typical) {
    long longestGap = Math.max(typical, GAPS_OF_A_STALL * (end / Math.max(1, successes)));
    return responseTime < 2 * slowest
        && end - lastSuccess < longestGap
        && MEAN_LATENCY_FACTOR * recentNanos < 2 * (double) typical;
  }

  /** Returns the age of a client's oldest operation from which its queue counts as a backlog. */
  long backlog() {
    return Math.max(LONG_WAIT, typicalLimit());
  }

  /** Returns the waiting time from which an operation counts as overdue: far longer than normal. */
  long overdue() {
    if (earlyP99 == UNKNOWN) {
      earlyP99 = firstQuarter.max() == 0 ? 0 : firstQuarter.percentile(99);
    }
    return Math.max(LONG_WAIT, Math.max(2 * earlyP99, lowerBound()));
  }

  private long typicalLimit() {
    long early = (long) (MEAN_LATENCY_FACTOR * firstTenthNanos / (double) Math.max(1, firstTenth));
    return Math.max(lowerBound(), Math.min(early, end / 10));
  }

  /** Returns a floor for the limits, from the fastest success, for runs without early successes. */
  private long lowerBound() {
    return fastest == Long.MAX_VALUE ? 0 : fastest + Math.min(fastest, end / 10);
  }
}
