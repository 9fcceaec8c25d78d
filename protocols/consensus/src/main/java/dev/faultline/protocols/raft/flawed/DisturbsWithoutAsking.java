package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;

/**
 * R32: whatever is configured, a server raises its term without asking whether it could win (Howard
 * and Abraham, "Raft does not guarantee liveness in the face of network faults", 2020).
 */
final class DisturbsWithoutAsking extends RaftRules {
  @Override
  protected boolean asksFirst(RaftConfig config) {
    return false;
  }

  @Override
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return false;
  }
}
