package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R38: recovery truncates the log at a damaged record, even if it was durable and others rely on it
 * (Alagappan et al., FAST 2018).
 */
final class TruncatesAtCorruption extends RaftRules {
  @Override
  protected boolean isTorn(long whole, long vouched) {
    return true;
  }
}
