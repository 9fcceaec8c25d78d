package dev.faultline.workload;

import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;

/**
 * The ages from which a cut-off operation counts against availability. They are learned from early
 * successes, because later latencies grow with the backlog that is to be detected. Times are
 * virtual nanoseconds.
 */
final class AgeLimits {

  /** Caps the grace period for operations in progress at the end, which every run has. */
  private static final long LONGEST_GRACE = 100_000_000;

  /** The minimum wait that counts as a backlog or a hang, however fast the system was. */
  private static final long LONG_WAIT = 1_000_000_000;

  private static final int USUAL_MEANS = 3;

  private final long end;
  private final Latencies firstQuarter = Latencies.fine();
  private long firstTenth;
  private double firstTenthNanos;
  private long fastest = Long.MAX_VALUE;

  AgeLimits(long end) {
    this.end = end;
  }

  /** Records the latency of an operation that has just succeeded. */
  void learn(Operation success, long firstFault) {
    long now = success.completed();
    long took = now - success.invoked();
    if (now < end && now < firstFault) {
      fastest = Math.min(fastest, took);
    }
    if (now < end / 4 && now < firstFault) {
      // Only a p99 above half of LONG_WAIT matters; storing 0 for the rest keeps them in cache.
      firstQuarter.add(took < LONG_WAIT / 2 ? 0 : took);
    }
    if (now < end / 10) {
      firstTenth++;
      firstTenthNanos += (double) took;
    }
  }

  /** Returns the age below which a cut-off operation counts as merely in progress. */
  long grace(boolean started) {
    return Math.max(usual(), Math.min(started ? LONGEST_GRACE : LONG_WAIT, end / 100));
  }

  /** Returns the age from which a client's queue counts as a backlog. */
  long backlog() {
    return Math.max(LONG_WAIT, usual());
  }

  /** Returns the age from which an operation has waited far longer than normal. */
  long overdue() {
    return Math.max(LONG_WAIT, Math.max(2 * firstQuarter.percentile(99), least()));
  }

  private long usual() {
    long early = (long) (USUAL_MEANS * firstTenthNanos / (double) Math.max(1, firstTenth));
    return Math.max(least(), Math.min(early, end / 10));
  }

  /** Returns a floor based on the fastest success, for runs too slow to have early successes. */
  private long least() {
    return fastest == Long.MAX_VALUE ? 0 : fastest + Math.min(fastest, end / 10);
  }
}
