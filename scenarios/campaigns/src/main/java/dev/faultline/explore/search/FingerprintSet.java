package dev.faultline.explore.search;

/** A set of 64-bit hashes. */
final class FingerprintSet {
  private long[] slots = new long[1 << 8];
  private int size;

  /** Returns whether it is new. */
  boolean add(long fingerprint) {
    long stored = fingerprint == 0 ? 1 : fingerprint;
    int slot = find(stored);
    if (slots[slot] != 0) {
      return false;
    }
    slots[slot] = stored;
    if (++size * 10L > slots.length * 7L) {
      long[] old = slots;
      slots = new long[old.length * 2];
      for (long each : old) {
        if (each != 0) {
          slots[find(each)] = each;
        }
      }
    }
    return true;
  }

  private int find(long fingerprint) {
    int mask = slots.length - 1;
    int slot = (int) fingerprint & mask;
    while (slots[slot] != 0 && slots[slot] != fingerprint) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  long bytes() {
    return (long) Long.BYTES * slots.length;
  }
}
