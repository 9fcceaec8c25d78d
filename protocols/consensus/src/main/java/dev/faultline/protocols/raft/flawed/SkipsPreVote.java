package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;

/**
 * R32: regardless of the settings, a server raises its term without a pre-vote (Howard and Abraham,
 * "Raft does not guarantee liveness in the face of network faults", 2020).
 */
final class SkipsPreVote extends RaftRules {
  @Override
  protected boolean asksFirst(RaftConfig config) {
    return false;
  }

  @Override
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return false;
  }
}
