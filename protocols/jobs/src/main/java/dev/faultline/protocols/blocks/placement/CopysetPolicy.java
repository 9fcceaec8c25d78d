package dev.faultline.protocols.blocks.placement;

import dev.faultline.random.KeyedRandom;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/**
 * Copyset Replication (Cidon and others, ATC 2013): the first replica goes to any node, and the
 * others to one of that node's copysets. All blocks of a copyset use the same substitute for an
 * unusable member, because a random node for each block would create a copyset for each.
 */
public final class CopysetPolicy extends PlacementPolicy {
  private final List<List<int[]>> copysetsOfNode = new ArrayList<>();
  private final int[] substitutes;

  CopysetPolicy(RackTopology racks, int replication, int scatterWidth) {
    super(racks, replication);
    for (int node = 0; node < racks.nodeCount(); node++) {
      copysetsOfNode.add(new ArrayList<>());
    }
    for (int[] copyset : CopysetGenerator.generate(racks, replication, scatterWidth)) {
      for (int node : copyset) {
        copysetsOfNode.get(node).add(copyset);
      }
    }
    substitutes =
        DataNodeSets.permutation(racks.nodeCount(), new KeyedRandom(Hash.of("substitutes")));
  }

  /** Returns the copysets that contain a node. */
  public List<int[]> copysetsOf(int node) {
    return copysetsOfNode.get(node).stream().map(int[]::clone).toList();
  }

  @Override
  int chooseNext(int[] chosen, int source, IntPredicate free, RandomGenerator random) {
    int[] copyset =
        closestCopyset(chosen, source == NONE ? random.nextInt(Integer.MAX_VALUE / 2) : 0);
    if (chosen.length >= replication - 1 && needsAnotherRack(chosen)) {
      int remote =
          memberOrSubstitute(copyset, node -> !racks.sameRack(node, chosen[0]) && free.test(node));
      if (remote != NONE) {
        return remote;
      }
    }
    return memberOrSubstitute(copyset, free);
  }

  /** Removes substitutes first, so that a block returns to its copyset. */
  @Override
  public int chooseExcess(int[] holders, RandomGenerator random) {
    int[] copyset = closestCopyset(holders, 0);
    int[] removable =
        needsAnotherRack(holders)
            ? holders
            : DataNodeSets.filter(
                holders, node -> !needsAnotherRack(DataNodeSets.without(holders, node)));
    int substitute =
        DataNodeSets.first(removable, 0, node -> !DataNodeSets.contains(copyset, node));
    return substitute != NONE ? substitute : removable[0];
  }

  private int memberOrSubstitute(int[] copyset, IntPredicate eligible) {
    int member = DataNodeSets.first(copyset, 0, eligible);
    return member != NONE
        ? member
        : DataNodeSets.first(
            substitutes,
            RandomValues.below(Hash.mix(Arrays.hashCode(copyset)), substitutes.length),
            eligible);
  }

  /** Returns the copyset that contains the most of these nodes; {@code rotation} breaks ties. */
  private int[] closestCopyset(int[] nodes, int rotation) {
    int[] closest = nodes;
    int mostShared = 0;
    for (int node : nodes) {
      List<int[]> copysets = copysetsOfNode.get(node);
      for (int i = 0; i < copysets.size() && mostShared < nodes.length; i++) {
        int[] copyset = copysets.get((rotation + i) % copysets.size());
        int shared = 0;
        for (int member : copyset) {
          shared += DataNodeSets.contains(nodes, member) ? 1 : 0;
        }
        if (shared > mostShared) {
          closest = copyset;
          mostShared = shared;
        }
      }
    }
    return closest;
  }
}
