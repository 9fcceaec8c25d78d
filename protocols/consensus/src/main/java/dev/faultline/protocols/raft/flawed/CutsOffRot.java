package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R38: a damaged record is cut off with all that follows, also when it was durable and others rely
 * on it (Alagappan et al., FAST 2018).
 */
final class CutsOffRot extends RaftRules {
  @Override
  protected boolean isTorn(long whole, long vouched) {
    return true;
  }
}
