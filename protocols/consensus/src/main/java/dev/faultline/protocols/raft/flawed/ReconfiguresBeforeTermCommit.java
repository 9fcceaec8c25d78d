package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R02: a new leader changes the membership before it has committed an entry of its own term
 * (Ongaro, raft-dev, 10 July 2015, who found it with Amos and Zhang).
 */
final class ReconfiguresBeforeTermCommit extends RaftRules {
  @Override
  protected boolean mayChangeMembers(boolean lastCommitted, boolean ownTermCommitted) {
    return lastCommitted;
  }
}
