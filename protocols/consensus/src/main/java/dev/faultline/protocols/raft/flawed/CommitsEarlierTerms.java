package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R01: a leader commits entries of earlier terms by counting replicas. Such an entry can be lost
 * again (figure 8 of the paper; logcabin issue 44, among others).
 */
final class CommitsEarlierTerms extends RaftRules {
  @Override
  protected boolean mayCommit(long entryTerm, long currentTerm) {
    return true;
  }
}
