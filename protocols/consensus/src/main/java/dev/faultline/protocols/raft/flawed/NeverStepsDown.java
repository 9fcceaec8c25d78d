package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R33: whatever is configured, a leader that reaches no majority stays, and those who hear it help
 * nobody to replace it (Howard and Abraham, "Raft does not guarantee liveness in the face of
 * network faults", 2020).
 */
final class NeverStepsDown extends RaftRules {
  @Override
  protected boolean mayStayLeader(boolean heardMajority) {
    return true;
  }
}
