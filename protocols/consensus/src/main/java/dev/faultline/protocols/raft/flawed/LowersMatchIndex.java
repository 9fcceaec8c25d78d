package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R13: a reordered response lowers the leader's match index (raftos issue 25; PySyncObj issue 167).
 */
final class LowersMatchIndex extends RaftRules {
  @Override
  protected long raiseMatch(long matchIndex, long reported) {
    return reported;
  }
}
