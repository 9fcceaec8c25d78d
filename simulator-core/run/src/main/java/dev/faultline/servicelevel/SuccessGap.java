package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.OperationTable.NEVER;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A period in which operations of a subject were scheduled and none of them succeeded. It is an
 * outage if its operations are too bad for chance. Successes of earlier operations do not end it.
 *
 * @param first the position, among the subject's operations, of the first one in the gap
 * @param end the position after the last one
 * @param previousSuccess the success before the gap; -1 if there was none
 * @param from that success or the scheduled time of the first operation, whichever is later
 * @param nextSuccess the success that ends it, or {@link OperationTable#NEVER}
 * @param to that success, or the end of the last operation if nobody tried for a while after it
 */
record SuccessGap(int first, int end, long previousSuccess, long from, long nextSuccess, long to) {
  /** The least time without an operation after which an outage is not assumed to continue. */
  static final long MIN_IDLE = 1_000_000_000;

  private static final int MIN_BURST = 4;

  /**
   * Returns the gaps between successes that are at least this long.
   *
   * @param rows the operations of a subject, in order
   * @param isPrompt whether the success in a row did not wait for the end of an outage
   * @param meanGap the mean time between operations, or 0 to end a gap after {@link #MIN_IDLE}
   * @param until the end of the fault phase
   */
  static List<SuccessGap> all(
      OperationTable table,
      int[] rows,
      long shortest,
      IntPredicate isPrompt,
      long meanGap,
      long until) {
    long[] nextSuccess = new long[rows.length + 1];
    nextSuccess[rows.length] = NEVER;
    for (int i = rows.length - 1; i >= 0; i--) {
      nextSuccess[i] =
          table.isLost(rows[i])
              ? nextSuccess[i + 1]
              : Math.min(nextSuccess[i + 1], table.ended(rows[i]));
    }
    List<SuccessGap> gaps = new ArrayList<>();
    for (int i = 0; i < rows.length; i++) {
      long previous = i == 0 ? -1 : nextSuccess[i - 1];
      if (Math.min(nextSuccess[i], until) - Math.max(0, previous) >= shortest) {
        gaps.add(startingAt(table, rows, i, previous, nextSuccess[i], until, isPrompt, meanGap));
      }
    }
    return gaps;
  }

  private static SuccessGap startingAt(
      OperationTable table,
      int[] rows,
      int first,
      long previous,
      long next,
      long until,
      IntPredicate isPrompt,
      long meanGap) {
    long from = Math.max(previous, table.scheduled(rows[first]));
    long lastEnd = from;
    boolean wasIdle = false;
    int end = first;
    for (; end < rows.length && (end == first || table.scheduled(rows[end]) < next); end++) {
      int row = rows[end];
      if (!table.isLost(row) && table.ended(row) == next) {
        // Within a burst, operations come more often than on average.
        long usual =
            end - first < MIN_BURST
                ? meanGap
                : Math.min(meanGap, (lastEnd - from) / (end - first - 1));
        // Then nothing shows that service was down at all, however short the idle time is.
        boolean lossesEndedBefore = lastEnd == previous;
        long longest = lossesEndedBefore ? 0 : Math.max(MIN_IDLE, Significance.CONCLUSIVE * usual);
        wasIdle = table.scheduled(row) - lastEnd > longest && isPrompt.test(row);
      }
      if (!wasIdle) {
        lastEnd = Math.max(lastEnd, table.ended(row));
      }
    }
    long to = next == NEVER || wasIdle ? lastEnd : next;
    return new SuccessGap(first, end, previous, from, next, Math.min(to, until));
  }

  /**
   * Where operations take longer than the time between them, an ordinary gap contains all those in
   * progress. It keeps only those up to its success, so that no loss counts for several gaps.
   */
  SuccessGap withoutOverlap(
      OperationTable table, int[] rows, LatencyObjective objective, long until) {
    if (length() > Significance.CONCLUSIVE * (until / rows.length)) {
      return this;
    }
    for (int i = first; i < end && table.scheduled(rows[i]) < from - length(); i++) {
      int row = rows[i];
      if (!table.isLost(row) && table.ended(row) == nextSuccess) {
        return objective.isMissedBy(table.latency(row))
            ? this
            : new SuccessGap(first, i + 1, previousSuccess, from, nextSuccess, to);
      }
    }
    return this;
  }

  long length() {
    return to - from;
  }

  long overlap(SuccessGap other) {
    return Math.min(to, other.to) - Math.max(from, other.from);
  }

  /** Returns the same gap without its part before a time. */
  SuccessGap after(long time) {
    return new SuccessGap(first, end, previousSuccess, Math.max(from, time), nextSuccess, to);
  }
}
