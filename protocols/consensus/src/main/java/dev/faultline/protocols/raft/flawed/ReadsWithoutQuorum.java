package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R24: a leader serves reads without confirming its leadership (etcd issue 741; consul issue 54).
 */
final class ReadsWithoutQuorum extends RaftRules {
  @Override
  protected boolean isStillLeader(int confirmations, int servers) {
    return true;
  }
}
