package dev.faultline.explore.search;

import dev.faultline.values.Hash;

/**
 * The layout of a global state, an array of integers: the tuple of monitors, the used budgets, the
 * state of each node, and the messages in flight, sorted by {@link Input#order}.
 */
final class GlobalState {
  static final int MONITORS = 0;
  static final int USED = 1;
  static final int FIRST_NODE = 2;

  private GlobalState() {}

  static long fingerprint(int[] state, int length) {
    long hash = length;
    for (int i = 0; i < length; i++) {
      hash = (hash ^ state[i]) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 29;
    }
    return Hash.mix(hash);
  }
}
