package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Snapshot;

/**
 * R23: a leader has no use for a snapshot that it did not take in its own term, and nobody can
 * bring a slow follower up to date (camunda pull request 4451).
 */
final class KeepsSnapshotsToItself extends RaftRules {
  @Override
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return snapshot.lastTerm() == currentTerm;
  }
}
