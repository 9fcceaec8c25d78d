package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/** R19: a delayed snapshot replaces a log that is ahead of it (camunda issue 6092). */
final class DropsNewerEntries extends RaftRules {
  @Override
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return lastIncluded <= ownSnapshotIndex;
  }
}
