package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R40: a disk sync that began before a log truncation marks the replacement entries as durable,
 * although it covered only the truncated ones (etcd-io/raft, "append ABA race").
 */
final class CountsOverwrittenEntries extends RaftRules {
  @Override
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return true;
  }
}
