package dev.faultline.metrics;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the keys that occur a second time, by slot. Keys are looked up in batches: one at a time,
 * between the handlers of a run, every lookup is a cache miss.
 */
final class RepeatCounter {
  private static final int BATCH = 2048;

  private final RecentKeys seen;
  private final SortedMap<Long, Long> bySlot = new TreeMap<>();
  private final long[] keys = new long[BATCH];
  private final long[] slots = new long[BATCH];
  private final boolean[] keep = new boolean[BATCH];
  private int size;

  /** Creates a counter that remembers at least this many of the latest keys. */
  RepeatCounter(int remembered) {
    seen = new RecentKeys(remembered);
  }

  /**
   * Adds one occurrence of a key.
   *
   * @param slot where it is counted if it is the second
   * @param remember whether a later occurrence counts if this one is the first
   */
  void add(long key, long slot, boolean remember) {
    keys[size] = key;
    slots[size] = slot;
    keep[size] = remember;
    if (++size == BATCH) {
      flush();
    }
  }

  SortedMap<Long, Long> counts() {
    flush();
    return bySlot;
  }

  private void flush() {
    for (int i = 0; i < size; i++) {
      if (seen.isSecond(keys[i], keep[i])) {
        bySlot.merge(slots[i], 1L, Long::sum);
      }
    }
    size = 0;
  }
}
