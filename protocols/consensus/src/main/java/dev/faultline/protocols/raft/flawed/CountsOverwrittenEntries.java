package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R40: a sync that began before the log was cut counts for the entries that took the place of those
 * it covered (etcd-io/raft, "append ABA race").
 */
final class CountsOverwrittenEntries extends RaftRules {
  @Override
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return true;
  }
}
