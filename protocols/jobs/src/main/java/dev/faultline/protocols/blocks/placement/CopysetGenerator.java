package dev.faultline.protocols.blocks.placement;

import dev.faultline.random.KeyedRandom;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/**
 * The permutation phase of Copyset Replication: cuts random permutations of the nodes into
 * copysets. Each spans two racks if there are two, and shares at most one node with any other
 * copyset where a greedy search can achieve that.
 */
final class CopysetGenerator {
  /** The last copysets of a permutation have few nodes to choose from, so several are tried. */
  private static final int ATTEMPTS = 20;

  private final RackTopology racks;
  private final int size;
  private final BitSet[] peers;
  private final RandomGenerator random = new KeyedRandom(Hash.of("copysets"));

  private CopysetGenerator(RackTopology racks, int size) {
    this.racks = racks;
    this.size = size;
    this.peers = new BitSet[racks.nodeCount()];
    Arrays.setAll(peers, node -> new BitSet());
  }

  /** Each permutation adds {@code size - 1} to the scatter width, which is rounded up. */
  static List<int[]> generate(RackTopology racks, int size, int scatterWidth) {
    CopysetGenerator generator = new CopysetGenerator(racks, size);
    int permutations = size == 1 ? 1 : Math.max(1, Math.ceilDiv(scatterWidth, size - 1));
    List<int[]> copysets = new ArrayList<>();
    for (int i = 0; i < permutations; i++) {
      for (int[] copyset : generator.bestPermutation()) {
        copysets.add(copyset);
        generator.recordPeers(copyset);
      }
    }
    return copysets;
  }

  private List<int[]> bestPermutation() {
    List<int[]> best = List.of();
    int fewestDefects = Integer.MAX_VALUE;
    for (int i = 0; i < ATTEMPTS && fewestDefects > 0; i++) {
      List<int[]> copysets = cut(DataNodeSets.permutation(peers.length, random));
      int defects = copysets.size() - Math.ceilDiv(peers.length, size);
      for (int[] copyset : copysets) {
        defects += DataNodeSets.filter(copyset, node -> hasPeerIn(node, copyset)).length;
      }
      if (defects < fewestDefects) {
        best = copysets;
        fewestDefects = defects;
      }
    }
    return best;
  }

  private List<int[]> cut(int[] order) {
    List<int[]> copysets = new ArrayList<>();
    BitSet used = new BitSet();
    for (int position = 0; position < order.length; position++) {
      if (!used.get(order[position])) {
        int[] copyset = {order[position]};
        used.set(order[position]);
        while (copyset.length < size) {
          int member = nextMember(copyset, order, position, used);
          used.set(member);
          copyset = DataNodeSets.with(copyset, member);
        }
        copysets.add(copyset);
      }
    }
    return copysets;
  }

  /** Uses a node twice in a permutation only if the remaining nodes cannot complete the copyset. */
  private int nextMember(int[] members, int[] order, int position, BitSet used) {
    IntPredicate allowed =
        node ->
            !DataNodeSets.contains(members, node)
                && (racks.rackCount() == 1 || racks.countInRackOf(node, members) < size - 1);
    IntPredicate unused = node -> !used.get(node) && allowed.test(node);
    int member = DataNodeSets.first(order, position, unused.and(node -> !hasPeerIn(node, members)));
    if (member == PlacementPolicy.NONE) {
      member = DataNodeSets.first(order, position, unused);
    }
    return member != PlacementPolicy.NONE ? member : DataNodeSets.pick(order, allowed, random);
  }

  private boolean hasPeerIn(int node, int[] nodes) {
    return DataNodeSets.first(nodes, 0, other -> other != node && peers[node].get(other))
        != PlacementPolicy.NONE;
  }

  private void recordPeers(int[] copyset) {
    for (int node : copyset) {
      for (int other : copyset) {
        peers[node].set(other);
      }
    }
  }
}
