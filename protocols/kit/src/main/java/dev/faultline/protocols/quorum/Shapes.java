package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** What shapes require of their numbers and members. */
final class Shapes {
  private Shapes() {}

  /** Each member is named once, and nobody else is. */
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
