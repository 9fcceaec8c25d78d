package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R21: a server that installs a snapshot keeps a configuration that came after it in the log which
 * the snapshot replaced (openraft issue 1808).
 */
final class KeepsPhantomMembers extends RaftRules {
  @Override
  protected boolean replacesMembers() {
    return false;
  }
}
