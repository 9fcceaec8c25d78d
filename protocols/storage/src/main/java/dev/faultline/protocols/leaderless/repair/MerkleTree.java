package dev.faultline.protocols.leaderless.repair;

import dev.faultline.values.Hash;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A hash tree whose leaves divide the 64-bit tokens into equal ranges (DeCandia et al., Dynamo,
 * section 4.7). Two replicas each build one from the rows that both should hold, and exchange only
 * the rows of the leaves that differ.
 *
 * @param digests level by level from the root; the children of node i are 2i + 1 and 2i + 2
 */
public record MerkleTree(List<Long> digests) {
  public static final int MAX_DEPTH = 20;

  public MerkleTree {
    digests = List.copyOf(digests);
    if (digests.isEmpty() || Integer.bitCount(digests.size() + 1) != 1) {
      throw new IllegalArgumentException(
          "the digests must form a complete binary tree, but their number is " + digests.size());
    }
  }

  /** Returns the leaf that covers a token. Leaves are numbered from 0 in signed token order. */
  public static int leafOf(long token, int depth) {
    return (int) Math.unsignedMultiplyHigh(token - Long.MIN_VALUE, 1L << depth);
  }

  /** Returns the number of levels below the root. */
  public int depth() {
    return Integer.numberOfTrailingZeros(digests.size() + 1) - 1;
  }

  /** Returns the size on the wire. */
  public long bytes() {
    return (long) Long.BYTES * digests.size();
  }

  /** Returns the leaves that differ from those of a tree of the same depth, in ascending order. */
  public List<Integer> differingLeaves(MerkleTree other) {
    if (other.depth() != depth()) {
      throw new IllegalArgumentException(
          "only Merkle trees of the same depth can be compared: expected depth "
              + depth()
              + ", got "
              + other.depth());
    }
    List<Integer> leaves = new ArrayList<>();
    collectDifferences(other, 0, leaves);
    return List.copyOf(leaves);
  }

  private void collectDifferences(MerkleTree other, int node, List<Integer> leaves) {
    if (digests.get(node).equals(other.digests.get(node))) {
      return;
    }
    int firstLeaf = digests.size() / 2;
    if (node >= firstLeaf) {
      leaves.add(node - firstLeaf);
    } else {
      collectDifferences(other, 2 * node + 1, leaves);
      collectDifferences(other, 2 * node + 2, leaves);
    }
  }

  /** Collects rows in any order. */
  public static final class Builder {
    private final int depth;
    private final long[] digests;

    /** Starts a tree with {@code 2^depth} leaves. */
    public Builder(int depth) {
      Require.between("depth", depth, 0, MAX_DEPTH);
      this.depth = depth;
      this.digests = new long[(2 << depth) - 1];
    }

    /** Adds a row, given the token of its key and a hash of its versions. */
    public Builder add(long token, long rowDigest) {
      // The constant keeps a row whose token and digest are 0 from hashing to "no row".
      digests[digests.length / 2 + leafOf(token, depth)] +=
          Hash.combine(Hash.combine(1, token), rowDigest);
      return this;
    }

    public MerkleTree build() {
      for (int node = digests.length / 2 - 1; node >= 0; node--) {
        digests[node] = Hash.combine(Hash.mix(digests[2 * node + 1]), digests[2 * node + 2]);
      }
      return new MerkleTree(Arrays.stream(digests).boxed().toList());
    }
  }
}
