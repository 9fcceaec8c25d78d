package dev.faultline.protocols.blocks.metrics;

import dev.faultline.values.Hash;
import dev.faultline.values.Require;
import java.util.Arrays;

/**
 * The distinct sets of data nodes that hold all replicas of a block: the copysets in use. Random
 * placement has millions, so they are packed into arrays.
 */
public final class CopysetsInUse {
  private final int nodeCount;
  private final long[] blocksBySize;
  private final double[] bytesBySize;
  private char[] members = new char[64];

  /**
   * Set i is {@code members[starts[i]]} up to {@code members[starts[i + 1]]}, in ascending order.
   */
  private int[] starts = new int[16];

  /** Open addressing; an entry is the index of a set plus one. */
  private int[] table = new int[16];

  private int count;

  public CopysetsInUse(int nodeCount) {
    Require.between("data nodes", nodeCount, 1, (int) Character.MAX_VALUE);
    this.nodeCount = nodeCount;
    this.blocksBySize = new long[nodeCount + 1];
    this.bytesBySize = new double[nodeCount + 1];
  }

  /** Adds a block that has at least one replica. */
  public void add(int[] holders, long bytes) {
    blocksBySize[holders.length]++;
    bytesBySize[holders.length] += (double) bytes;
    makeRoom(holders.length);
    int start = starts[count];
    for (int i = 0; i < holders.length; i++) {
      members[start + i] = (char) holders[i];
    }
    starts[count + 1] = start + holders.length;
    Arrays.sort(members, start, start + holders.length);
    int slot = slotOf(count);
    if (table[slot] == 0) {
      table[slot] = ++count;
    }
  }

  public int count() {
    return count;
  }

  int nodeCount() {
    return nodeCount;
  }

  int size(int set) {
    return starts[set + 1] - starts[set];
  }

  int member(int set, int position) {
    return members[starts[set] + position];
  }

  long blocksWithReplicas(int replicas) {
    return blocksBySize[replicas];
  }

  double bytesWithReplicas(int replicas) {
    return bytesBySize[replicas];
  }

  /** Returns, for each node, the sets that contain it. */
  int[][] byNode() {
    int[] degrees = new int[nodeCount];
    for (int i = 0; i < starts[count]; i++) {
      degrees[members[i]]++;
    }
    int[][] sets = new int[nodeCount][];
    Arrays.setAll(sets, node -> new int[degrees[node]]);
    for (int set = 0; set < count; set++) {
      for (int i = starts[set]; i < starts[set + 1]; i++) {
        sets[members[i]][--degrees[members[i]]] = set;
      }
    }
    return sets;
  }

  private void makeRoom(int size) {
    if (count + 2 > starts.length) {
      starts = Arrays.copyOf(starts, 2 * starts.length);
    }
    if (starts[count] + size > members.length) {
      members = Arrays.copyOf(members, members.length * 3 / 2 + size);
    }
    if (2 * count > table.length) {
      table = new int[2 * table.length];
      for (int set = 0; set < count; set++) {
        table[slotOf(set)] = set + 1;
      }
    }
  }

  private int slotOf(int set) {
    long hash = 1;
    for (int i = starts[set]; i < starts[set + 1]; i++) {
      hash = Hash.mix(hash + members[i]);
    }
    int slot = (int) hash & (table.length - 1);
    while (table[slot] != 0 && !areEqual(table[slot] - 1, set)) {
      slot = (slot + 1) & (table.length - 1);
    }
    return slot;
  }

  private boolean areEqual(int set, int other) {
    return Arrays.equals(
        members, starts[set], starts[set + 1], members, starts[other], starts[other + 1]);
  }
}
