package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.SessionRules;

/**
 * R30: servers do not remember what a client's session has executed, and execute a command that is
 * sent again a second time (Ongaro's dissertation, section 6.3).
 */
final class ExecutesRetriesTwice extends RaftRules {
  @Override
  protected SessionRules sessions() {
    return new SessionRules() {
      @Override
      protected boolean isDuplicate(long lastExecuted, long sequence) {
        return false;
      }
    };
  }
}
