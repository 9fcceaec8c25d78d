package dev.faultline.protocols.blocks.placement;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/** Operations on small sets of data nodes, which are arrays that never change. */
public final class DataNodeSets {
  /** Random picks before a scan; most nodes are usually eligible. */
  private static final int PICKS = 8;

  private DataNodeSets() {}

  public static boolean contains(int[] nodes, int node) {
    for (int member : nodes) {
      if (member == node) {
        return true;
      }
    }
    return false;
  }

  public static int[] with(int[] nodes, int node) {
    int[] more = Arrays.copyOf(nodes, nodes.length + 1);
    more[nodes.length] = node;
    return more;
  }

  public static int[] without(int[] nodes, int node) {
    return filter(nodes, member -> member != node);
  }

  public static int[] filter(int[] nodes, IntPredicate keep) {
    int[] kept = new int[nodes.length];
    int count = 0;
    for (int node : nodes) {
      if (keep.test(node)) {
        kept[count++] = node;
      }
    }
    return count == kept.length ? kept : Arrays.copyOf(kept, count);
  }

  /** Returns the first eligible node from position {@code start} on, wrapping around, or NONE. */
  static int first(int[] nodes, int start, IntPredicate eligible) {
    for (int i = 0; i < nodes.length; i++) {
      int node = nodes[(start + i) % nodes.length];
      if (eligible.test(node)) {
        return node;
      }
    }
    return PlacementPolicy.NONE;
  }

  /** Returns each eligible node with equal probability, or NONE. */
  static int pick(int[] nodes, IntPredicate eligible, RandomGenerator random) {
    for (int i = 0; i < PICKS; i++) {
      int node = nodes[random.nextInt(nodes.length)];
      if (eligible.test(node)) {
        return node;
      }
    }
    int[] candidates = filter(nodes, eligible);
    return candidates.length == 0
        ? PlacementPolicy.NONE
        : candidates[random.nextInt(candidates.length)];
  }

  static int[] permutation(int nodes, RandomGenerator random) {
    int[] order = new int[nodes];
    for (int node = 0; node < nodes; node++) {
      int position = random.nextInt(node + 1);
      order[node] = order[position];
      order[position] = node;
    }
    return order;
  }
}
