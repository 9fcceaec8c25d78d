package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R34: requests of older terms get no answer, so that a server with a newer log never learns why
 * nobody votes for it, while nobody votes for the server with the newer term (etcd issue 8501 and
 * pull request 9586).
 */
final class IgnoresOldTerms extends RaftRules {
  @Override
  protected boolean answersOldTerm() {
    return false;
  }
}
