package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** The members of a quorum system, each at its position. */
@API(status = API.Status.STABLE)
public final class Members {
  /** As many as a {@code long} has bits. */
  public static final int MOST = Long.SIZE;

  private final List<NodeId> inOrder;
  private final Map<NodeId, Long> bits = new HashMap<>();

  /**
   * Members in this order.
   *
   * @throws IllegalArgumentException when there are none or more than {@link #MOST}, or one is
   *     there twice
   */
  public Members(List<NodeId> inOrder) {
    this.inOrder = List.copyOf(inOrder);
    if (inOrder.isEmpty() || inOrder.size() > MOST) {
      throw new IllegalArgumentException(
          "quorum of 1 to " + MOST + " members, got " + inOrder.size());
    }
    for (NodeId member : this.inOrder) {
      if (bits.put(member, 1L << bits.size()) != null) {
        throw new IllegalArgumentException("quorum members include " + member + " twice");
      }
    }
  }

  /** All of them, by position. */
  public List<NodeId> inOrder() {
    return inOrder;
  }

  /** How many there are. */
  public int size() {
    return inOrder.size();
  }

  /** The set of this member alone; of nobody, when it is no member. */
  public long bit(NodeId member) {
    return bits.getOrDefault(member, 0L);
  }

  /** The set of those that are members. */
  public long bits(Collection<NodeId> some) {
    long set = 0;
    for (NodeId one : some) {
      set |= bit(one);
    }
    return set;
  }

  /** The set of all members. */
  public long all() {
    return -1L >>> (MOST - size());
  }
}
