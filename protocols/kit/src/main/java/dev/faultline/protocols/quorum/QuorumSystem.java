package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A quorum system, which defines the sets of members that can decide. Every quorum of one phase
 * intersects every quorum of the other, and every superset of a quorum is a quorum.
 *
 * <p>A set of members is a {@code long}: bit <i>i</i> stands for the member at position <i>i</i>.
 * {@link Votes} collects such a set.
 */
public interface QuorumSystem {
  /** Returns the voting members. */
  Members members();

  /** Returns whether these voters form a quorum. It is called for every vote. */
  boolean isQuorum(Phase phase, long voters);

  /** Returns the relative weight of a member's vote. */
  default int weight(NodeId member) {
    return 1;
  }

  /** Returns the size of the smallest quorum of a phase. */
  int leastSize(Phase phase);

  /** Returns the larger of the two phases' minimum quorum sizes. */
  default int leastSize() {
    return Math.max(leastSize(Phase.PREPARE), leastSize(Phase.ACCEPT));
  }

  /** Returns how many arbitrary members may fail while a quorum of each phase remains. */
  int survives();

  /**
   * Returns a minimal quorum, from which no member can be removed.
   *
   * @param candidates must contain a quorum; they are preferred by weight, then by list order
   */
  default List<NodeId> leanQuorum(Phase phase, List<NodeId> candidates) {
    List<NodeId> lean = new ArrayList<>(candidates);
    lean.sort(Comparator.comparingInt(this::weight).reversed());
    for (NodeId candidate : List.copyOf(lean).reversed()) {
      long without = members().bits(lean) & ~members().bit(candidate);
      if (isQuorum(phase, without)) {
        lean.remove(candidate);
      }
    }
    return lean;
  }
}
