package dev.faultline.campaign.search;

import dev.faultline.check.FactObserver;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The path coverage of a run: which kind of fact followed which, per node and globally, and how
 * often, bucketed by powers of two. As in the fuzzer AFL, the pairs are hashed into a fixed number
 * of slots, so memory does not grow during a campaign.
 */
final class FactPathCoverage implements FactObserver {
  private static final int SLOTS = 1 << 12;

  /** The buckets for how often a pair of fact kinds occurred: one per power of two in an int. */
  private static final int BUCKETS = 32;

  /** The number of possible coverage points: one per hash slot and bucket. */
  static final int COMBINATIONS = SLOTS * BUCKETS;

  private final int[] counts = new int[SLOTS];

  /** The hash of each fact's class name. Never iterated. */
  private final Map<Class<?>, Long> kinds = new HashMap<>();

  /** The hashed kind of the last fact that each node reported. Never iterated. */
  private final Map<NodeId, Long> lastOfNode = new HashMap<>();

  private long last;

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    long kind = kinds.computeIfAbsent(fact.getClass(), type -> Hash.of(type.getName()));
    Long before = lastOfNode.put(node, kind);
    count(Hash.combine(before == null ? 0 : before, kind));
    count(Hash.combine(~last, kind));
    last = kind;
  }

  private void count(long combination) {
    counts[(int) Hash.mix(combination) & (SLOTS - 1)]++;
  }

  /** Returns the coverage points that the run reached, one bit each. */
  BitSet combinations() {
    BitSet combinations = new BitSet(COMBINATIONS);
    for (int slot = 0; slot < SLOTS; slot++) {
      if (counts[slot] > 0) {
        int power = BUCKETS - 1 - Integer.numberOfLeadingZeros(counts[slot]);
        combinations.set(slot * BUCKETS + power);
      }
    }
    return combinations;
  }
}
