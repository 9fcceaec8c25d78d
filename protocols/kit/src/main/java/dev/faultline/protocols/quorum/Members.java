package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The members of a quorum system, each with its bit position in a bit set. */
public final class Members {
  /** The maximum number of members, which is the number of bits in a {@code long}. */
  public static final int MOST = Long.SIZE;

  private final List<NodeId> inOrder;
  private final Map<NodeId, Long> bits = new HashMap<>();

  /**
   * Assigns positions in list order.
   *
   * @throws IllegalArgumentException if the list is empty, longer than {@link #MOST}, or has
   *     duplicates
   */
  public Members(List<NodeId> inOrder) {
    this.inOrder = List.copyOf(inOrder);
    if (inOrder.isEmpty() || inOrder.size() > MOST) {
      throw new IllegalArgumentException(
          "quorum must have 1 to " + MOST + " members, got " + inOrder.size());
    }
    for (NodeId member : this.inOrder) {
      if (bits.put(member, 1L << bits.size()) != null) {
        throw new IllegalArgumentException(
            "quorum members must be distinct, got " + member + " twice");
      }
    }
  }

  /** Returns all members by position. */
  public List<NodeId> inOrder() {
    return inOrder;
  }

  /** Returns the number of members. */
  public int size() {
    return inOrder.size();
  }

  /** Returns the bit of a member, or 0 for a non-member. */
  public long bit(NodeId member) {
    return bits.getOrDefault(member, 0L);
  }

  /** Returns the bit set of these nodes, ignoring non-members. */
  public long bits(Collection<NodeId> some) {
    long set = 0;
    for (NodeId one : some) {
      set |= bit(one);
    }
    return set;
  }

  /** Returns the bit set of all members. */
  public long all() {
    return -1L >>> (MOST - size());
  }

  /** Requires that each member is named exactly once, and that no other node is named. */
  void requireCovered(String what, Collection<NodeId> named) {
    Set<NodeId> seen = new TreeSet<>();
    for (NodeId one : named) {
      if (bit(one) == 0) {
        throw new IllegalArgumentException(
            "quorum " + what + " must name only the servers " + inOrder + ", got " + one);
      }
      if (!seen.add(one)) {
        throw new IllegalArgumentException(
            "quorum " + what + " must be distinct, got " + one + " twice");
      }
    }
    for (NodeId member : inOrder) {
      if (!seen.contains(member)) {
        throw new IllegalArgumentException("quorum " + what + " must include " + member);
      }
    }
  }
}
