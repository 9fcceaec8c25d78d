package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The fact that its node learnt which servers are members with a vote from now on. Fault targets
 * such as {@code majority} and {@code follower} go by the newest of them.
 */
@API(status = API.Status.STABLE)
public interface Membership extends Fact {
  /** The place of the change in the order of all changes, such as its index in the log. */
  long position();

  /** The members with a vote, once the change is certain. */
  List<NodeId> members();

  /**
   * So many members hold a quorum of whatever they have to decide, whichever they are: a majority,
   * unless a system says otherwise.
   */
  default int core() {
    return members().size() / 2 + 1;
  }
}
