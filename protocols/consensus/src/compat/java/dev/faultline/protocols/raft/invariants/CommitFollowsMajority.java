package dev.faultline.protocols.raft.invariants;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link PromptCommitInvariant}.
 */
@Deprecated
public final class CommitFollowsMajority extends PromptCommitInvariant {
  public CommitFollowsMajority(List<NodeId> initialMembers) {
    super(initialMembers);
  }
}
