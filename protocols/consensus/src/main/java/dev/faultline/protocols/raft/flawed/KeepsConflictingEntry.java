package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R20: where the log has an entry at the end of a snapshot, that entry survives the installation,
 * though it conflicts, and no later request fits (hashicorp/raft issue 697, pull request 704).
 */
final class KeepsConflictingEntry extends RaftRules {
  @Override
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return ownTerm == 0 ? snapshotTerm : ownTerm;
  }
}
