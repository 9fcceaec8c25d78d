package dev.faultline.history;

import dev.faultline.work.Period;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the operations of a fault phase in time slots of a hundredth of a window, in constant
 * space. Times are virtual nanoseconds; 0 means that the event did not occur.
 */
public final class Slots {
  private static final int PER_WINDOW = 100;

  private final long length;
  private final long until;

  // Indexed by the slot in which operations were scheduled.
  private final long[] succeeded;
  private final long[] failed;
  private final long[] lastEnd;
  private final long[] lastFailure;
  private final long[] failedLast;

  // Indexed by the slot in which operations ended.
  private final long[] firstSuccess;
  private final long[] lastSuccess;

  public Slots(Period period) {
    length = lengthIn(period);
    until = period.until();
    int count = before(until);
    succeeded = new long[count];
    failed = new long[count];
    lastEnd = new long[count];
    lastFailure = new long[count];
    failedLast = new long[count];
    firstSuccess = new long[count];
    lastSuccess = new long[count];
  }

  /** Returns the length of a time slot in nanoseconds: a hundredth of the period's window. */
  public static long lengthIn(Period period) {
    return Math.ceilDiv(period.window(), PER_WINDOW);
  }

  /** Adds an operation if it counts for availability; the order of calls does not matter. */
  public void add(Operation operation) {
    add(LedgerEntry.of(operation));
  }

  /** Adds a classified operation if it counts for availability. */
  public void add(LedgerEntry entry) {
    Operation operation = entry.operation();
    if (operation.intended() >= until || !entry.counted()) {
      return;
    }
    int slot = at(operation.intended());
    lastEnd[slot] = Math.max(lastEnd[slot], operation.completed());
    if (entry.succeeded()) {
      succeeded[slot]++;
      addSuccess(operation.completed());
    } else {
      addFailure(slot, operation.completed());
    }
  }

  private void addSuccess(long time) {
    if (0 < time && time < until) {
      int slot = at(time);
      firstSuccess[slot] = firstSuccess[slot] == 0 ? time : Math.min(firstSuccess[slot], time);
      lastSuccess[slot] = Math.max(lastSuccess[slot], time);
    }
  }

  private void addFailure(int slot, long time) {
    failed[slot]++;
    if (time > lastFailure[slot]) {
      lastFailure[slot] = time;
      failedLast[slot] = 1;
    } else if (time == lastFailure[slot]) {
      failedLast[slot]++;
    }
  }

  /** Returns the index of the time slot that contains this time. */
  public int at(long time) {
    return (int) (time / length);
  }

  /** Returns how many time slots begin before this time. */
  public int before(long time) {
    return (int) Math.ceilDiv(time, length);
  }

  /** Returns the start time of the slot with this index. */
  public long start(int slot) {
    return slot * length;
  }

  /** Returns how many operations scheduled in a slot succeeded. */
  public long succeeded(int slot) {
    return succeeded[slot];
  }

  /**
   * Returns how many operations scheduled in a time slot did not succeed, excluding those that were
   * still open at time {@code cutOff} and were ended then.
   */
  public long failed(int slot, long cutOff) {
    return failed[slot] - (lastFailure[slot] == cutOff ? failedLast[slot] : 0);
  }

  /** Returns when the last operation scheduled in a slot ended. */
  public long lastEnd(int slot) {
    return lastEnd[slot];
  }

  /** Returns when the last unsuccessful operation scheduled in a slot ended. */
  public long lastFailure(int slot) {
    return lastFailure[slot];
  }

  /** Returns the first time in a slot at which any operation succeeded. */
  public long firstSuccess(int slot) {
    return firstSuccess[slot];
  }

  /** Returns the last time in a slot at which any operation succeeded. */
  public long lastSuccess(int slot) {
    return lastSuccess[slot];
  }

  private long[][] columns() {
    return new long[][] {
      succeeded, failed, lastEnd, lastFailure, failedLast, firstSuccess, lastSuccess
    };
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Slots that
        && length == that.length
        && Arrays.deepEquals(columns(), that.columns());
  }

  @Override
  public int hashCode() {
    return Arrays.deepHashCode(columns());
  }

  @Override
  public String toString() {
    return succeeded.length + " slots of " + length + "ns";
  }
}
