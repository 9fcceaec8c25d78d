package dev.faultline.protocols.blocks;

import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The placement policy on one topology, and where it puts the preloaded blocks. Immutable; data
 * nodes are indices.
 */
public final class InitialBlockPlacement {
  private final List<Locality> localities;
  private final PlacementPolicy policy;
  private final int replication;
  private final int[] holders;
  private final int[][] blocksOfNode;

  InitialBlockPlacement(
      List<Locality> localities, PlacementPolicy policy, int replication, int blocks) {
    this.localities = List.copyOf(localities);
    this.policy = policy;
    this.replication = replication;
    holders = new int[blocks * replication];
    for (int block = 0; block < blocks; block++) {
      System.arraycopy(policy.preloaded(block), 0, holders, block * replication, replication);
    }
    int[] counts = new int[localities.size()];
    for (int node : holders) {
      counts[node]++;
    }
    blocksOfNode = new int[counts.length][];
    Arrays.setAll(blocksOfNode, node -> new int[counts[node]]);
    for (int i = holders.length - 1; i >= 0; i--) {
      blocksOfNode[holders[i]][--counts[holders[i]]] = i / replication;
    }
  }

  /** Returns the location of each data node. */
  public List<Locality> localities() {
    return localities;
  }

  /** Returns the policy in effect, which a flaw may have replaced. */
  public PlacementPolicy policy() {
    return policy;
  }

  /** Returns the nodes that have a preloaded block at the start. */
  public int[] holders(int block) {
    return Arrays.copyOfRange(holders, block * replication, (block + 1) * replication);
  }

  /** Returns the preloaded blocks that a node has at the start, in ascending order. */
  public IntStream blocksOf(int node) {
    return Arrays.stream(blocksOfNode[node]);
  }

  /** Returns whether a node has a block at the start. */
  public boolean holds(int node, int block) {
    return Arrays.binarySearch(blocksOfNode[node], block) >= 0;
  }
}
