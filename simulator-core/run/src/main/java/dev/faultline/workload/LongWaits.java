package dev.faultline.workload;

import dev.faultline.history.FaultTimes;
import dev.faultline.history.Operation;
import java.util.LongSummaryStatistics;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The long waits that have ended, over the time of a fault phase. */
final class LongWaits {
  private static final int SLOTS = 1000;

  /**
   * Waits have grown if their mean has risen by this share, over the time since the first fault.
   */
  private static final double GROWTH = 0.2;

  /** With fewer successes for each lost wait, many of the open operations would be lost too. */
  private static final int MIN_SUCCESSES_PER_LOSS = 10;

  private final long end;
  private final long slotNanos;
  private final FaultTimes faults;

  /** The waits by the slot of time in which they ended. Most runs have none. */
  private final NavigableMap<Long, LongSummaryStatistics> successes = new TreeMap<>();

  private final NavigableMap<Long, LongSummaryStatistics> losses = new TreeMap<>();

  LongWaits(long end, FaultTimes faults) {
    this.end = end;
    this.slotNanos = end / SLOTS + 1;
    this.faults = faults;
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
    long lastChange = faults.changeUpTo(end - 1);
    long recently = Math.max(end - age - slotNanos, lastChange);
    LongSummaryStatistics served = within(successes, recently, end);
    return served.getMax() >= age - age / 10
        && within(losses, recently, end).getCount() * MIN_SUCCESSES_PER_LOSS <= served.getCount()
        // The last fault may be harmless, and too recent to show anything.
        && (areSteadyAfter(lastChange, age)
            || areSteadyAfter(faults.changeUpTo(lastChange - 1), age));
  }

  /** Right after a change only the shorter waits have ended, and a brief period shows no growth. */
  private boolean areSteadyAfter(long change, long age) {
    long from = change + 2 * age;
    long middle = from + (end - from) / 2;
    double allowed = 1 + GROWTH * (end - from) / (end - Math.min(faults.first(), change));
    LongSummaryStatistics late = within(successes, middle, end);
    return end - from >= age
        && late.getCount() > 0
        && late.getAverage() <= allowed * within(successes, from, middle).getAverage();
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
