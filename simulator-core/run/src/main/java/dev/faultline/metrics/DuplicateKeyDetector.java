package dev.faultline.metrics;

import dev.faultline.values.Hash;
import java.util.Arrays;

/**
 * Detects the second occurrence of a key in bounded space. It keeps two hash tables, and drops the
 * older one when the newer is full.
 */
final class DuplicateKeyDetector {
  private static final int FIRST_PLACES = 256;

  // The two lowest bits of an entry.
  private static final long USED = 1;
  private static final long REPEATED = 2;

  private final int remembered;
  private long[] newer = new long[FIRST_PLACES];
  private long[] older = new long[1];
  private int size;

  /** Creates a detector that remembers at least this many of the latest keys. */
  DuplicateKeyDetector(int remembered) {
    this.remembered = remembered;
  }

  /** Returns whether a key occurred exactly once before; a new key is stored if {@code keep}. */
  boolean isSecond(long key, boolean keep) {
    long entry = (Hash.mix(key) | USED) & ~REPEATED;
    int place = placeOf(entry, newer);
    if (newer[place] != 0) {
      return repeat(newer, place);
    }
    int earlier = placeOf(entry, older);
    if (older[earlier] != 0) {
      return repeat(older, earlier);
    }
    if (keep) {
      newer[place] = entry;
      if (++size == newer.length / 2) {
        makeRoom();
      }
    }
    return false;
  }

  private static boolean repeat(long[] table, int place) {
    boolean isFirstRepeat = (table[place] & REPEATED) == 0;
    table[place] |= REPEATED;
    return isFirstRepeat;
  }

  private static int placeOf(long entry, long[] table) {
    int mask = table.length - 1;
    int place = (int) (entry >>> Integer.SIZE) & mask;
    while (table[place] != 0 && (table[place] | REPEATED) != (entry | REPEATED)) {
      place = (place + 1) & mask;
    }
    return place;
  }

  private void makeRoom() {
    long[] full = newer;
    if (size >= remembered) {
      newer = older.length == full.length ? older : new long[full.length];
      Arrays.fill(newer, 0);
      older = full;
      size = 0;
      return;
    }
    newer = new long[2 * full.length];
    for (long entry : full) {
      if (entry != 0) {
        newer[placeOf(entry, newer)] = entry;
      }
    }
  }
}
