package dev.faultline.workload;

import dev.faultline.history.Operation;
import java.util.LongSummaryStatistics;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The long waits that have ended, over the time of a fault phase. It ignores the times of faults,
 * because a harmless one must not change which operations are lost.
 */
final class LongWaits {
  private static final int SLOTS = 1000;

  /**
   * Waits have grown if their mean rises by this share in a whole series, or pro rata in a part.
   */
  private static final double GROWTH = 0.2;

  /** With fewer successes for each lost wait, many of the open operations would be lost too. */
  private static final int MIN_SUCCESSES_PER_LOSS = 10;

  private final long end;
  private final long slotNanos;

  /** The waits by the slot of time in which they ended. Most runs have none. */
  private final NavigableMap<Long, LongSummaryStatistics> successes = new TreeMap<>();

  private final NavigableMap<Long, LongSummaryStatistics> losses = new TreeMap<>();

  LongWaits(long end) {
    this.end = end;
    this.slotNanos = end / SLOTS + 1;
  }

  void add(Operation operation, boolean isLost) {
    long took = operation.completed() - operation.invoked();
    if (operation.completed() < end && took >= OverdueOperationPolicy.LONG_WAIT / 2) {
      (isLost ? losses : successes)
          .computeIfAbsent(operation.completed() / slotNanos, slot -> new LongSummaryStatistics())
          .accept(took);
    }
  }

  /**
   * Returns whether operations that wait this long succeeded until the end, and waits did not grow.
   * Open ones of that age are then slow, and not stalled.
   */
  boolean areSteady(long age) {
    long recently = end - age - slotNanos;
    LongSummaryStatistics served = within(successes, recently, end);
    if (served.getMax() < age - age / 10
        || within(losses, recently, end).getCount() * MIN_SUCCESSES_PER_LOSS > served.getCount()) {
      return false;
    }
    // At first only the shorter waits have ended, and the system may have slowed down in steps.
    long start = startOfSeries(age);
    long from = start + age;
    return LongStream.of(from, from + (end - from) / 2)
        .filter(since -> end - since >= age)
        .anyMatch(since -> growAtMost(since, GROWTH * (end - since) / (end - start)));
  }

  /** Returns since when long waits have ended without a gap longer than an age. */
  private long startOfSeries(long age) {
    long first = successes.lastKey();
    for (long slot : successes.descendingKeySet()) {
      if ((first - slot - 1) * slotNanos > age) {
        break;
      }
      first = slot;
    }
    return first * slotNanos;
  }

  /** Compares the two halves of the time from {@code since} on. */
  private boolean growAtMost(long since, double growth) {
    long middle = since + (end - since) / 2;
    LongSummaryStatistics late = within(successes, middle, end);
    return late.getCount() > 0
        && late.getAverage() <= (1 + growth) * within(successes, since, middle).getAverage();
  }

  private LongSummaryStatistics within(
      NavigableMap<Long, LongSummaryStatistics> waits, long from, long to) {
    LongSummaryStatistics all = new LongSummaryStatistics();
    if (from < to) {
      waits.subMap(from / slotNanos, false, to / slotNanos, true).values().forEach(all::combine);
    }
    return all;
  }
}
