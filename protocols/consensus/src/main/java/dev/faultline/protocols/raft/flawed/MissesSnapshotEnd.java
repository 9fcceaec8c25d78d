package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R17: a follower that needs the last entry of the snapshot gets a request without entries instead,
 * and commits by it whatever it has there (willemt/raft pull request 118).
 */
final class MissesSnapshotEnd extends RaftRules {
  @Override
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return nextIndex < snapshotIndex;
  }

  /** Commits up to the end of the log, whether it matches or not, as that library did. */
  @Override
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return Math.min(leaderCommit, lastIndex);
  }
}
