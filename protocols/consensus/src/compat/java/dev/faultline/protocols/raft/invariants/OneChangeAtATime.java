package dev.faultline.protocols.raft.invariants;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link SingleMembershipChangeInvariant}.
 */
@Deprecated
public final class OneChangeAtATime extends SingleMembershipChangeInvariant {
  public OneChangeAtATime(List<NodeId> initialMembers) {
    super(initialMembers);
  }
}
