package dev.faultline.workload;

import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;

/**
 * How old an operation may be that is cut off, before it counts against availability. The limits
 * are learned from early successes: later ones grow with the very backlog that is to be found.
 * Times are virtual nanoseconds.
 */
final class AgeLimits {

  /** A run always ends with some operations in progress; these say nothing of availability. */
  private static final long LONGEST_GRACE = 100_000_000;

  /** A shorter wait is neither a backlog nor a hang, however fast the system was. */
  private static final long LONG_WAIT = 1_000_000_000;

  private static final int USUAL_MEANS = 3;

  private final long end;
  private final Latencies firstQuarter = Latencies.fine();
  private long firstTenth;
  private double firstTenthNanos;
  private long fastest = Long.MAX_VALUE;

  /** For a fault phase that is planned to end at a moment. */
  AgeLimits(long end) {
    this.end = end;
  }

  /** Takes note of an operation that has just succeeded. */
  void learn(Operation success, long firstFault) {
    long now = success.completed();
    long took = now - success.invoked();
    if (now < end && now < firstFault) {
      fastest = Math.min(fastest, took);
    }
    if (now < end / 4 && now < firstFault) {
      // Only a p99 above half a long wait matters, and the others then share one cache line.
      firstQuarter.add(took < LONG_WAIT / 2 ? 0 : took);
    }
    if (now < end / 10) {
      firstTenth++;
      firstTenthNanos += (double) took;
    }
  }

  /** Younger operations were merely in progress. */
  long grace(boolean started) {
    return Math.max(usual(), Math.min(started ? LONGEST_GRACE : LONG_WAIT, end / 100));
  }

  /** From this age on a client's queue is a backlog. */
  long backlog() {
    return Math.max(LONG_WAIT, usual());
  }

  /** From this age on an operation has waited far longer than operations normally take. */
  long overdue() {
    return Math.max(LONG_WAIT, Math.max(2 * firstQuarter.percentile(99), least()));
  }

  private long usual() {
    long early = (long) (USUAL_MEANS * firstTenthNanos / (double) Math.max(1, firstTenth));
    return Math.max(least(), Math.min(early, end / 10));
  }

  /** Where every operation is slow, there may be no early one to go by. */
  private long least() {
    return fastest == Long.MAX_VALUE ? 0 : fastest + Math.min(fastest, end / 10);
  }
}
