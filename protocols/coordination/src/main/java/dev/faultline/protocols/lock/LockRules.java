package dev.faultline.protocols.lock;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.exclusion.Fence;

/** The rules of fenced locks: those of standing in line, and what resources make of tokens. */
public class LockRules extends CoordinationRules {
  /** Resources check tokens: a lease cannot keep a holder from standing still until it is over. */
  protected Fence fence() {
    return Fence.BY_TOKEN;
  }
}
