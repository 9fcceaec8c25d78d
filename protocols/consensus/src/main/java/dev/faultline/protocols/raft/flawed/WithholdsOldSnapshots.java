package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Snapshot;

/**
 * R23: a leader sends only snapshots from its own term, so a slow follower cannot catch up (camunda
 * pull request 4451).
 */
final class WithholdsOldSnapshots extends RaftRules {
  @Override
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return snapshot.lastTerm() == currentTerm;
  }
}
