package dev.faultline.values;

/**
 * A hash map from longs to ints, without boxing or removal. Any thread may read while none writes.
 */
public final class LongIntMap {
  /** What {@link #get} returns for a key without a value. It cannot be stored. */
  public static final int ABSENT = Integer.MIN_VALUE;

  /** A slot holds both halves of a key and its value, so that a lookup reads one cache line. */
  private static final int WIDTH = 3;

  private static final int VALUE = 2;

  /** Values are stored XOR {@link #ABSENT}, which makes the slots of a new array free. */
  private int[] slots;

  private int mask;
  private int size;

  public LongIntMap() {
    this(0);
  }

  public LongIntMap(int expected) {
    int capacity = Integer.highestOneBit(Math.max(8, expected) * 2 - 1) * 2;
    slots = new int[WIDTH * capacity];
    mask = capacity - 1;
  }

  /** Returns the key for two ints. */
  public static long pair(int high, int low) {
    return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
  }

  public int get(long key) {
    return slots[find(key) + VALUE] ^ ABSENT;
  }

  public void put(long key, int value) {
    if (value == ABSENT) {
      throw new IllegalArgumentException("cannot store the value that marks an absent key");
    }
    int at = find(key);
    size += slots[at + VALUE] == 0 ? 1 : 0;
    slots[at] = (int) (key >>> Integer.SIZE);
    slots[at + 1] = (int) key;
    slots[at + VALUE] = value ^ ABSENT;
    if (size * 2 > mask + 1) {
      grow();
    }
  }

  public int size() {
    return size;
  }

  public long bytes() {
    return (long) Integer.BYTES * slots.length;
  }

  /** Returns the index of the key's slot, or of the free one that it would take. */
  private int find(long key) {
    int[] table = slots;
    for (int slot = (int) Hash.mix(key) & mask; ; slot = (slot + 1) & mask) {
      int at = WIDTH * slot;
      if (table[at + VALUE] == 0 || pair(table[at], table[at + 1]) == key) {
        return at;
      }
    }
  }

  private void grow() {
    int[] old = slots;
    slots = new int[old.length * 2];
    mask = 2 * mask + 1;
    for (int at = 0; at < old.length; at += WIDTH) {
      if (old[at + VALUE] != 0) {
        System.arraycopy(old, at, slots, find(pair(old[at], old[at + 1])), WIDTH);
      }
    }
  }
}
