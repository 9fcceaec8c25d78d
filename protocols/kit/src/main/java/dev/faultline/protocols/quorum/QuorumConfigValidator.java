package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

final class QuorumConfigValidator {
  private QuorumConfigValidator() {}

  /** Requires that each member is named exactly once, and that no other node is named. */
  static void requireCovered(String what, Collection<NodeId> named, Members members) {
    Set<NodeId> seen = new TreeSet<>();
    for (NodeId one : named) {
      if (members.bit(one) == 0) {
        throw new IllegalArgumentException(
            "quorum " + what + " name " + one + ", which is none of " + members.inOrder());
      }
      if (!seen.add(one)) {
        throw new IllegalArgumentException("quorum " + what + " name " + one + " twice");
      }
    }
    for (NodeId member : members.inOrder()) {
      if (!seen.contains(member)) {
        throw new IllegalArgumentException("quorum " + what + " leave out " + member);
      }
    }
  }
}
