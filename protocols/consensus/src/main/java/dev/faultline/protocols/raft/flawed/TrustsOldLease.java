package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.LeaseRules;

/**
 * R27: a leader that was confirmed once answers reads until the periodic check of its majority
 * makes it step down, and does not look at the lease itself (sofa-jraft pull request 34).
 */
final class TrustsOldLease extends RaftRules {
  @Override
  protected LeaseRules leases() {
    return new LeaseRules() {
      @Override
      protected boolean isRunning(long sinceSentNanos, long lengthNanos) {
        return true;
      }
    };
  }
}
