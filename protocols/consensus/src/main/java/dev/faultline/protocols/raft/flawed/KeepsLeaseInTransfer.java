package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.LeaseRules;

/** R29: a leader keeps its lease during a leadership transfer (openraft pull request 1748). */
final class KeepsLeaseInTransfer extends RaftRules {
  @Override
  protected LeaseRules leases() {
    return new LeaseRules() {
      @Override
      protected boolean isKept(boolean handedOver) {
        return true;
      }
    };
  }
}
