package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R16: a request that starts with the first entry is appended without checking the snapshot, so
 * that compacted entries are duplicated (willemt/raft pull request 118; RedisLabs/raft issue 49).
 */
final class AppendsCompactedEntries extends RaftRules {
  @Override
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return false;
  }
}
