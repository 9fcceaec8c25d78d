package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.LeaseRules;

/**
 * R27: a leader never checks whether its lease has expired. Once confirmed, it answers reads until
 * the periodic check-quorum makes it step down (sofa-jraft pull request 34).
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
