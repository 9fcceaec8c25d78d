package dev.faultline.explore.search;

/**
 * A hash map from longs to integers that are not negative. Any thread may read while none writes.
 */
final class LongIntMap {
  static final int ABSENT = -1;

  /** Pairs of a key and its value plus one, so that a lookup reads one cache line. */
  private long[] slots = new long[1 << 10];

  private int size;

  int get(long key) {
    return (int) slots[find(key) + 1] - 1;
  }

  /** Adds a key that is absent. */
  void put(long key, int value) {
    int slot = find(key);
    slots[slot] = key;
    slots[slot + 1] = value + 1L;
    if (++size * 4L > slots.length) {
      grow();
    }
  }

  static long pair(int high, int low) {
    return (long) high << Integer.SIZE | low;
  }

  private int find(long key) {
    long[] table = slots;
    int mask = table.length - 2;
    int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> 33) & mask;
    while (table[slot + 1] != 0 && table[slot] != key) {
      slot = (slot + 2) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[old.length * 2];
    for (int i = 0; i < old.length; i += 2) {
      if (old[i + 1] != 0) {
        System.arraycopy(old, i, slots, find(old[i]), 2);
      }
    }
  }

  long bytes() {
    return (long) Long.BYTES * slots.length;
  }
}
