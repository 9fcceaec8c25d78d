package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R33: regardless of the settings, a leader without a majority does not step down, and its
 * followers ignore candidates (Howard and Abraham, "Raft does not guarantee liveness in the face of
 * network faults", 2020).
 */
final class NeverStepsDown extends RaftRules {
  @Override
  protected boolean mayStayLeader(boolean heardMajority) {
    return true;
  }
}
