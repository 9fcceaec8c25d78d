package dev.faultline.protocols.raft.invariants;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link CommitWithoutDelayInvariant}.
 */
@Deprecated
public final class CommitFollowsMajority extends CommitWithoutDelayInvariant {
  public CommitFollowsMajority(List<NodeId> initialMembers) {
    super(initialMembers);
  }
}
