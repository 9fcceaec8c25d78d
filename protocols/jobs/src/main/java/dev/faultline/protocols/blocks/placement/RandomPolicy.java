package dev.faultline.protocols.blocks.placement;

import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/** Places every replica on a random node, whatever the writer and the racks. */
final class RandomPolicy extends PlacementPolicy {
  RandomPolicy(RackTopology racks, int replication) {
    super(racks, replication);
  }

  @Override
  int chooseFirst(int writer, IntPredicate free, RandomGenerator random) {
    return DataNodeSets.pick(allNodes, free, random);
  }

  @Override
  int chooseNext(int[] chosen, int source, IntPredicate free, RandomGenerator random) {
    return DataNodeSets.pick(allNodes, free, random);
  }

  @Override
  public boolean needsAnotherRack(int[] holders) {
    return false;
  }

  @Override
  public int chooseExcess(int[] holders, RandomGenerator random) {
    return holders[random.nextInt(holders.length)];
  }
}
