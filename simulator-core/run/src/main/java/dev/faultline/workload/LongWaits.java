package dev.faultline.workload;

import dev.faultline.figures.ProblemThresholds;
import dev.faultline.history.Operation;
import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The long waits that ended in a fault phase, which tell a slow system from a stalled one. It
 * ignores the times of faults, because a harmless one must not change which operations are lost.
 */
final class LongWaits {
  private static final long SHORTEST = OverdueOperationPolicy.LONG_WAIT / 2;
  private static final int MAX_SLOTS = 20_000;
  private static final long MIN_SLOT_NANOS = 20_000_000;

  /**
   * Waits have grown if their mean rises by this share in a whole series, or pro rata in a part.
   */
  private static final double GROWTH = 0.2;

  private static final int STANDARD_ERRORS = 3;

  /** A rising load raises the number of open operations too, but seldom by this factor. */
  private static final double MAX_OPEN_RATIO = 1.5;

  /** Successes have stopped if none came for this many times their longest gap. */
  private static final int GAPS_OF_A_STOP = 3;

  /** The longest of fewer gaps is often short by chance. */
  private static final int MIN_GAPS = 30;

  private final long end;
  private final long slotNanos;

  /** The waits by the start of the slot of time in which they ended. Most runs have none. */
  private final NavigableMap<Long, LongSummaryStatistics> successes = new TreeMap<>();

  private final NavigableMap<Long, LongSummaryStatistics> losses = new TreeMap<>();

  LongWaits(long end) {
    this.end = end;
    this.slotNanos = Math.max(MIN_SLOT_NANOS, end / MAX_SLOTS);
  }

  void add(Operation operation, boolean isLost) {
    long now = operation.completed();
    long took = now - operation.invoked();
    if (now < end && took >= SHORTEST) {
      (isLost ? losses : successes)
          .computeIfAbsent(now - now % slotNanos, slot -> new LongSummaryStatistics())
          .accept(took);
    }
  }

  /**
   * Returns whether operations that wait this long mostly succeeded until the end, and waits did
   * not grow. Open ones of that age are then slow, and not stalled.
   *
   * @param scheduledTimes those of the open operations
   * @param queued how many messages and jobs wait for a server
   */
  boolean areSteady(long age, long[] scheduledTimes, long queued) {
    long recently = end - 2 * age - slotNanos;
    LongSummaryStatistics served = total(successes.tailMap(recently).values());
    LongSummaryStatistics lost = total(losses.tailMap(recently).values());
    long open = LongStream.of(scheduledTimes).filter(time -> end - time >= SHORTEST).count();
    if (!isAboutAsLong(served, age)
        || lost.getCount() > served.getCount()
        || exceedsLittlesLaw(open, served.getSum() + lost.getSum(), end - recently)) {
      return false;
    }
    long start = startOfSeries();
    if (end - successes.lastKey() > GAPS_OF_A_STOP * longestGap(start, recently)) {
      return false;
    }
    // If many operations are in a queue, that explains longer waits better than chance does.
    if (ProblemThresholds.isNotableShare(queued, open) && mayGrow(start, GROWTH, 0)) {
      return false;
    }
    // At first only the shorter waits have ended, and the system may have slowed down in steps.
    long from = start + age;
    return LongStream.of(from, from + (end - from) / 2)
        .filter(since -> end - since >= age)
        .anyMatch(
            since -> !mayGrow(since, GROWTH * (end - since) / (end - start), STANDARD_ERRORS));
  }

  /**
   * Returns since when operations that waited about this long have kept succeeding, until the end;
   * the end of the fault phase if they have not.
   *
   * @param maxGap a longer time without such a success separates two stalls
   */
  long resumedAt(long age, long maxGap) {
    long since = end;
    for (Map.Entry<Long, LongSummaryStatistics> slot : successes.descendingMap().entrySet()) {
      if (slot.getKey() < since - maxGap) {
        break;
      }
      if (isAboutAsLong(slot.getValue(), age)) {
        since = slot.getKey();
      }
    }
    return since;
  }

  private static boolean isAboutAsLong(LongSummaryStatistics waits, long age) {
    return waits.getMax() >= age - age / 10;
  }

  /** In a steady state, as many operations are open as the waits of a period add up to. */
  private static boolean exceedsLittlesLaw(long open, long totalWait, long period) {
    double steady = (double) totalWait / (double) period;
    return open > MAX_OPEN_RATIO * steady
        && open - steady > STANDARD_ERRORS * StrictMath.sqrt(open + steady);
  }

  /** Returns when the first of the last successes ended whose waits overlap without a break. */
  private long startOfSeries() {
    long start = successes.lastKey();
    long waitingSince = start;
    for (Map.Entry<Long, LongSummaryStatistics> slot : successes.descendingMap().entrySet()) {
      if (slot.getKey() + slotNanos < waitingSince) {
        break;
      }
      start = slot.getKey();
      waitingSince = Math.min(waitingSince, start - slot.getValue().getMax());
    }
    return start;
  }

  private long longestGap(long startOfSeries, long recently) {
    long longest = slotNanos;
    long next = successes.lastKey();
    int gaps = 0;
    for (long slot : successes.subMap(startOfSeries, true, next, false).descendingKeySet()) {
      if (gaps++ >= MIN_GAPS && next < recently) {
        break;
      }
      longest = Math.max(longest, next - slot);
      next = slot;
    }
    return longest;
  }

  /** Compares the two halves of the time from {@code since} on. */
  private boolean mayGrow(long since, double share, int standardErrors) {
    long middle = since + (end - since) / 2;
    Collection<LongSummaryStatistics> early = successes.subMap(since, middle).values();
    Collection<LongSummaryStatistics> late = successes.tailMap(middle).values();
    double before = total(early).getAverage();
    double noise = standardErrors * StrictMath.sqrt(varianceOfMean(early) + varianceOfMean(late));
    return early.isEmpty()
        || late.isEmpty()
        || total(late).getAverage() - before > Math.max(share * before, noise);
  }

  private static double varianceOfMean(Collection<LongSummaryStatistics> slots) {
    double mean = total(slots).getAverage();
    double squares =
        slots.stream().mapToDouble(slot -> StrictMath.pow(slot.getAverage() - mean, 2)).sum();
    return slots.size() < 2 ? 0 : squares / (slots.size() - 1) / slots.size();
  }

  private static LongSummaryStatistics total(Collection<LongSummaryStatistics> slots) {
    LongSummaryStatistics all = new LongSummaryStatistics();
    slots.forEach(all::combine);
    return all;
  }
}
