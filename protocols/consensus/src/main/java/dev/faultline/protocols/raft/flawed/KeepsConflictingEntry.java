package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R20: a conflicting entry at a snapshot's last index survives the installation, so all later
 * appends are rejected (hashicorp/raft issue 697, pull request 704).
 */
final class KeepsConflictingEntry extends RaftRules {
  @Override
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return ownTerm == 0 ? snapshotTerm : ownTerm;
  }
}
