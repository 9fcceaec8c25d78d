package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Tally;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;

/**
 * Finds {@linkplain Availability.Outage outages} in operations that are added in order of
 * completion. Times are virtual nanoseconds.
 */
final class OutageFinder {
  /** After this long without an operation, an outage is no longer assumed to continue. */
  private static final long MAX_IDLE = 1_000_000_000;

  /** A gap with at most this many slow or lost operations may be tail latency, not an outage. */
  private static final int MAX_TAIL_OPERATIONS = 2;

  private final long shortest;

  /**
   * The gaps between successes that are final, because no operation added later can affect them.
   */
  private final List<Gap> settled = new ArrayList<>();

  private final Deque<Gap> gaps = new ArrayDeque<>();
  private Gap open = new Gap();

  /** The time between two successes, and the operations that waited or failed in it. */
  private static final class Gap {
    private long from;
    private long to = Long.MAX_VALUE;

    /** The latest scheduled time of a success before the gap; older stragglers are ignored. */
    private long newestServed;

    private long firstDue = Long.MAX_VALUE;
    private long lastEnd;

    private int lostOrSlow;

    /** The scheduled time of the successful operation that ends the gap. */
    private long endedByDue;

    void add(long due, long end, boolean isLostOrSlow) {
      if (due >= newestServed && due < to && end > from) {
        firstDue = Math.min(firstDue, due);
        lastEnd = Math.max(lastEnd, end);
        lostOrSlow += isLostOrSlow ? 1 : 0;
      }
    }

    long outageEnd(long threshold) {
      boolean wasIdle = to - endedByDue < threshold && endedByDue - lastEnd > MAX_IDLE;
      return to == Long.MAX_VALUE || wasIdle ? lastEnd : to;
    }
  }

  /** Creates a finder that ignores gaps between successes of under {@code shortest} nanoseconds. */
  OutageFinder(long shortest) {
    this.shortest = shortest;
  }

  /**
   * Adds an entry that counts for or against availability.
   *
   * @param from no outage begins earlier
   * @return whether it is a success that may end an outage
   */
  boolean add(LedgerEntry entry, long from) {
    int before = gaps.size();
    long due = entry.operation().intended();
    long end = entry.operation().completed();
    boolean isLostOrSlow = entry.isLost() || end - due >= shortest;
    if (before > 0 && due < gaps.getLast().to) {
      for (Gap gap : gaps.reversed()) {
        if (due >= gap.to) {
          break;
        }
        gap.add(due, end, isLostOrSlow);
      }
    }
    if (!entry.succeeded()) {
      open.add(due, end, true);
    } else {
      long newestServed = Math.max(open.newestServed, due);
      if (end - Math.max(open.from, from) >= shortest) {
        open.to = end;
        open.endedByDue = due;
        if (due >= open.newestServed) {
          open.firstDue = Math.min(open.firstDue, due);
          open.lostOrSlow += isLostOrSlow ? 1 : 0;
        }
        gaps.add(open);
        open = new Gap();
      }
      open.from = end;
      open.newestServed = newestServed;
      open.firstDue = Long.MAX_VALUE;
      open.lastEnd = 0;
      open.lostOrSlow = 0;
    }
    return gaps.size() > before;
  }

  /**
   * Discards the gaps between successes that are too short to be outages. This bounds memory under
   * a sparse load, where most successes end a gap.
   *
   * @param time every operation that was scheduled before it has ended
   * @param forgotten receives the end time of each discarded gap
   */
  void forgetShort(long time, long threshold, LongConsumer forgotten) {
    while (!gaps.isEmpty() && gaps.getFirst().to < time) {
      Gap gap = gaps.removeFirst();
      if (gap.to - threshold >= Math.max(gap.from, gap.firstDue)) {
        settled.add(gap);
      } else {
        forgotten.accept(gap.to);
      }
    }
  }

  long lastSuccess() {
    return open.from;
  }

  /**
   * Returns the outages between two times that last at least the threshold, in order.
   *
   * @param mayBeTail whether tail latency can explain a gap, given the last success before it
   */
  List<Tally.Span> outages(
      long from, long until, long threshold, BiPredicate<Long, Tally.Span> mayBeTail) {
    List<Tally.Span> outages = new ArrayList<>();
    List<Gap> all = new ArrayList<>(settled);
    all.addAll(gaps);
    all.add(open);
    for (Gap gap : all) {
      long start = Math.max(Math.max(gap.from, gap.firstDue), from);
      long end = Math.min(gap.outageEnd(threshold), until);
      boolean isTail =
          gap.lostOrSlow <= MAX_TAIL_OPERATIONS
              && end - start < Disruptions.hang(threshold)
              && mayBeTail.test(gap.from, new Tally.Span(start, end));
      if (start < end && end - start >= threshold && !isTail) {
        outages.add(new Tally.Span(start, end));
      }
    }
    return outages;
  }
}
