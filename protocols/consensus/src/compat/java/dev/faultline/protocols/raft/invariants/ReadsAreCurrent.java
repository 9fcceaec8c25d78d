package dev.faultline.protocols.raft.invariants;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * @deprecated Use {@link LinearizableReadInvariant}.
 */
@Deprecated
public final class ReadsAreCurrent extends LinearizableReadInvariant {
  public ReadsAreCurrent(List<NodeId> initialMembers, Duration lease) {
    super(initialMembers, lease);
  }
}
