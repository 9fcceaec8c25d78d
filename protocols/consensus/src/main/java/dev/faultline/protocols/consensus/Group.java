package dev.faultline.protocols.consensus;

import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * Servers that vote together.
 *
 * @param number from 1
 * @param quorums which of its members speak for the group
 */
public record Group(int number, QuorumSystem quorums) {
  /** Its members; the first one leads it at the start. */
  public List<NodeId> members() {
    return quorums.members().inOrder();
  }

  /** Who takes over from a member. */
  NodeId next(NodeId member) {
    return members().get((members().indexOf(member) + 1) % members().size());
  }
}
