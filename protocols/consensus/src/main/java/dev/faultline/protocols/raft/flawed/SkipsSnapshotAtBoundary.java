package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R17: a follower whose next index is the snapshot's last index gets an empty AppendEntries instead
 * of the snapshot. It then commits its own entries, even if they conflict with the leader's
 * (willemt/raft pull request 118).
 */
final class SkipsSnapshotAtBoundary extends RaftRules {
  @Override
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return nextIndex < snapshotIndex;
  }

  /** Commits even entries that do not match the leader's, as willemt/raft did. */
  @Override
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return Math.min(leaderCommit, lastIndex);
  }
}
