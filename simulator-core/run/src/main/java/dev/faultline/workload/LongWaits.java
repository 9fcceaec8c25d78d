package dev.faultline.workload;

import dev.faultline.history.Operation;
import java.util.stream.IntStream;

/** The longest waits that ended in a success, over the time of a fault phase. */
final class LongWaits {
  private static final int SLOTS = 1000;

  private final long end;
  private final long slotNanos;

  /** The longest wait that ended in each slot. Most runs have none, and allocate nothing. */
  private long[] longest = new long[0];

  LongWaits(long end) {
    this.end = end;
    this.slotNanos = end / SLOTS + 1;
  }

  void add(Operation success) {
    long took = success.completed() - success.invoked();
    if (success.completed() < end && took >= OverdueOperationPolicy.LONG_WAIT / 2) {
      longest = longest.length == 0 ? new long[SLOTS] : longest;
      int slot = slotOf(success.completed());
      longest[slot] = Math.max(longest[slot], took);
    }
  }

  /**
   * Returns whether operations that wait this long succeeded until the end, and already in the
   * first half of the time since a fault last started or ended. Open ones of that age are then
   * slow, and not stalled. In a growing backlog, the earlier waits are shorter.
   */
  boolean areSteady(long age, long lastChange) {
    return reach(age, lastChange + age, (lastChange + end) / 2) && reach(age, end - age, end - 1);
  }

  /** Returns whether a wait that ended in a period was about as long as an age. */
  private boolean reach(long age, long from, long to) {
    return longest.length > 0
        && from <= to
        && IntStream.rangeClosed(slotOf(from), slotOf(to))
            .anyMatch(slot -> longest[slot] >= age - age / 10);
  }

  private int slotOf(long time) {
    return (int) (time / slotNanos);
  }
}
