package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R34: requests from older terms get no response, which can deadlock elections. The server with the
 * newer log never learns the newer term and so gets no votes, and the server with the newer term
 * gets none because its log is older (etcd issue 8501 and pull request 9586).
 */
final class IgnoresOldTerms extends RaftRules {
  @Override
  protected boolean answersOldTerm() {
    return false;
  }
}
