package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The fact that the reporting node has learnt a new set of voting members. Fault targets such as
 * {@code majority} and {@code follower} use the latest one.
 */
public interface Membership extends Fact {
  /** Returns the position of this change among all membership changes, such as its log index. */
  long position();

  /** Returns the voting members once the change is committed. */
  List<NodeId> members();

  /**
   * Returns how many members must be up for progress: the smallest n such that any n members
   * satisfy every quorum that the protocol needs. The default is a majority.
   */
  default int core() {
    return members().size() / 2 + 1;
  }
}
