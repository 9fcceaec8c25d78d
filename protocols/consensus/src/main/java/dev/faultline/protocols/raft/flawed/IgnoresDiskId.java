package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R37: a server that has lost its disk keeps responding under its old identity (Vanlightly's
 * specification of Raft with reconfiguration).
 */
final class IgnoresDiskId extends RaftRules {
  @Override
  protected boolean isForThisDisk(long meant, long own) {
    return true;
  }
}
