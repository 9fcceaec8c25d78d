package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R25: a new leader sends followers its commit index although it has committed nothing in its term
 * yet, so that writes which its predecessor acknowledged are missing from reads (tikv pull request
 * 9239).
 */
final class ServesReadIndexEarly extends RaftRules {
  @Override
  protected boolean mayTellIndex(long termAtCommitIndex, long currentTerm) {
    return true;
  }
}
