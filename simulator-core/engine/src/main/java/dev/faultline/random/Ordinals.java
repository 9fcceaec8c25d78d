package dev.faultline.random;

import java.util.Arrays;

/**
 * Numbers the random decisions that have the same key at the same instant 0, 1, 2 and so on, so
 * that each gets its own random value. Only the current instant is remembered, so nothing is stored
 * per node or per link.
 */
public final class Ordinals {
  /** The largest hash table size that stays in the processor's cache. */
  private static final int CACHE_FRIENDLY_SIZE = 1_024;

  private long instant = -1;

  /** The first key seen at this instant; usually the only one, so it is kept outside the table. */
  private long firstKey;

  private int firstCount;

  private long[] keys = new long[64];
  private int[] counts = new int[64];
  private int[] generations = new int[64];
  private int generation;
  private int used;

  /**
   * Returns how many decisions with the same key came before this one at this instant.
   *
   * @param key a hash of the kind and the subject of the decision
   * @param now virtual time, never less than in the previous call
   */
  public int next(long key, long now) {
    if (now != instant) {
      instant = now;
      firstKey = key;
      firstCount = 0;
      generation++;
      if (keys.length > CACHE_FRIENDLY_SIZE && used < keys.length / 16) {
        // Shrink after a spike, such as 10 000 nodes starting at once.
        allocate(CACHE_FRIENDLY_SIZE);
      }
      used = 0;
      return 0;
    }
    return key == firstKey ? ++firstCount : nextInTable(key);
  }

  private int nextInTable(long key) {
    int mask = keys.length - 1;
    int slot = (int) (key ^ (key >>> 32)) & mask;
    while (generations[slot] == generation) {
      if (keys[slot] == key) {
        return ++counts[slot];
      }
      slot = (slot + 1) & mask;
    }
    keys[slot] = key;
    counts[slot] = 0;
    generations[slot] = generation;
    used++;
    if (used * 2 > keys.length) {
      grow();
    }
    return 0;
  }

  private void allocate(int size) {
    keys = new long[size];
    counts = new int[size];
    generations = new int[size];
    Arrays.fill(generations, generation - 1);
  }

  private void grow() {
    long[] oldKeys = keys;
    int[] oldCounts = counts;
    int[] oldGenerations = generations;
    allocate(oldKeys.length * 2);
    int mask = keys.length - 1;
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldGenerations[i] == generation) {
        int slot = (int) (oldKeys[i] ^ (oldKeys[i] >>> 32)) & mask;
        while (generations[slot] == generation) {
          slot = (slot + 1) & mask;
        }
        keys[slot] = oldKeys[i];
        counts[slot] = oldCounts[i];
        generations[slot] = generation;
      }
    }
  }
}
