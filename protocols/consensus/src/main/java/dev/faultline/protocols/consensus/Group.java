package dev.faultline.protocols.consensus;

import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A group of acceptors that counts as one vote in a hierarchical quorum.
 *
 * @param number the group's position in the configuration, from 1
 * @param quorums the sets of members that suffice for the group's vote
 */
public record Group(int number, QuorumSystem quorums) {
  /** Returns the members; the first is the initial group leader. */
  public List<NodeId> members() {
    return quorums.members().inOrder();
  }

  /** Returns the member that takes over when the given one does not respond. */
  NodeId next(NodeId member) {
    return members().get((members().indexOf(member) + 1) % members().size());
  }
}
