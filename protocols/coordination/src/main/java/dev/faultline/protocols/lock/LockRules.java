package dev.faultline.protocols.lock;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.exclusion.Fence;

/** The rules of fenced locks: those of the wait queue, and the resources' fencing check. */
public class LockRules extends CoordinationRules {
  /** Resources compare fencing tokens, because a holder can pause until its lease has expired. */
  protected Fence fence() {
    return Fence.BY_TOKEN;
  }
}
