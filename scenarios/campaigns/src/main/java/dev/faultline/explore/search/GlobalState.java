package dev.faultline.explore.search;

import dev.faultline.values.Hash;

/**
 * The layout of a global state, an array of integers: the used budgets, the state of each node and
 * of each monitor, and the messages in flight, sorted by {@link Input#order}.
 */
final class GlobalState {
  static final int USED = 0;
  static final int FIRST_NODE = 1;

  private GlobalState() {}

  static long fingerprint(int[] state, int length) {
    long hash = Hash.mix(length);
    for (int i = 0; i < length; i += 2) {
      long pair =
          ((long) state[i] << Integer.SIZE)
              | Integer.toUnsignedLong(i + 1 < length ? state[i + 1] : 0);
      hash = Hash.mix(hash ^ pair);
    }
    return hash;
  }
}
