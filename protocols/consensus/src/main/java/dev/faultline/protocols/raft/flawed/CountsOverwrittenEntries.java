package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R40: a sync that began before a log truncation counts for the entries that replaced those it
 * covered (etcd-io/raft, "append ABA race").
 */
final class CountsOverwrittenEntries extends RaftRules {
  @Override
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return true;
  }
}
