package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Which sets of members decide. Every quorum of one phase has a member in common with every quorum
 * of the other, and a set that holds a quorum is one.
 *
 * <p>A set of members is a {@code long}: bit <i>i</i> stands for the member at position <i>i</i>.
 * {@link Votes} collects such a set.
 */
@API(status = API.Status.STABLE)
public interface QuorumSystem {
  /** Who has a vote. */
  Members members();

  /** Do these members decide? Asked at every vote. */
  boolean isQuorum(Phase phase, long voters);

  /** How much the vote of a member counts, beside those of others. */
  default int weight(NodeId member) {
    return 1;
  }

  /** How many members the smallest quorum has. */
  int leastSize(Phase phase);

  /** How many members have to answer at least in the phase that takes more of them. */
  default int leastSize() {
    return Math.max(leastSize(Phase.PREPARE), leastSize(Phase.ACCEPT));
  }

  /**
   * How many members may fail, whichever they are, so that those left hold a quorum of each phase.
   */
  int survives();

  /**
   * A quorum of which no member can be left out.
   *
   * @param candidates hold a quorum; those of great weight are taken first, then those that come
   *     first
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
