package dev.faultline.metrics;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts, per time slot, the keys that occur a second time, such as requests that are executed
 * twice. Keys are looked up in batches, because single lookups between the handlers of a run would
 * each miss the CPU cache.
 */
final class DuplicateKeyCounter {
  private static final int BATCH = 2048;

  private final DuplicateKeyDetector seen;
  private final SortedMap<Long, Long> bySlot = new TreeMap<>();
  private final long[] keys = new long[BATCH];
  private final long[] slots = new long[BATCH];
  private final boolean[] keep = new boolean[BATCH];
  private int size;

  /** Creates a counter that remembers at least this many of the latest keys. */
  DuplicateKeyCounter(int remembered) {
    seen = new DuplicateKeyDetector(remembered);
  }

  /**
   * Adds one occurrence of a key.
   *
   * @param slot the time slot in which it is counted if it is the key's second occurrence
   * @param remember whether to remember the key if it is new, so that a later occurrence is counted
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
