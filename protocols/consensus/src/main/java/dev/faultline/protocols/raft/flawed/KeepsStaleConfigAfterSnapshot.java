package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R21: after a snapshot has replaced its log, a server keeps using a configuration from a discarded
 * entry beyond the snapshot (openraft issue 1808).
 */
final class KeepsStaleConfigAfterSnapshot extends RaftRules {
  @Override
  protected boolean replacesMembers() {
    return false;
  }
}
