package dev.faultline.check;

/** An insert-only hash set of uniformly distributed 128-bit keys. */
public final class Hash128Set {
  /** Two longs per key; a pair of zeros marks a free slot. */
  private long[] halves = new long[64];

  private int size;

  /** Adds a key, and returns whether it was new. */
  public boolean add(long high, long low) {
    int slot = slot(high, low);
    boolean isNew = halves[slot] == 0 && halves[slot + 1] == 0;
    if (isNew) {
      halves[slot] = high;
      halves[slot + 1] = low;
      size++;
      if (size * 4 > halves.length) {
        grow();
      }
    }
    return isNew;
  }

  boolean contains(long high, long low) {
    int slot = slot(high, low);
    return size > 0 && (halves[slot] != 0 || halves[slot + 1] != 0);
  }

  /** Returns the memory that the set takes, in 64-bit words. */
  long words() {
    return halves.length;
  }

  private int slot(long high, long low) {
    int mask = halves.length - 1;
    int slot = (int) high << 1 & mask;
    while ((halves[slot] != high || halves[slot + 1] != low)
        && (halves[slot] != 0 || halves[slot + 1] != 0)) {
      slot = slot + 2 & mask;
    }
    return slot;
  }

  private void grow() {
    long[] old = halves;
    halves = new long[old.length * 2];
    for (int i = 0; i < old.length; i += 2) {
      if (old[i] != 0 || old[i + 1] != 0) {
        int slot = slot(old[i], old[i + 1]);
        halves[slot] = old[i];
        halves[slot + 1] = old[i + 1];
      }
    }
  }
}
