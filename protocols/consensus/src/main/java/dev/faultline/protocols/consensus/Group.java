package dev.faultline.protocols.consensus;

import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A group of servers that casts one joint vote.
 *
 * @param number from 1
 * @param quorums the sets of members whose votes count as the group's vote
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
