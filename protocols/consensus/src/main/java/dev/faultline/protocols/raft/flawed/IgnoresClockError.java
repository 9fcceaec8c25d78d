package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.values.Drift;
import java.time.Duration;

/**
 * R28: a leader's lease lasts as long as an election timeout, as if all clocks ran at the same rate
 * (Ongaro 2014, section 6.4.1; tikv issue 964; etcd issue 6005).
 */
final class IgnoresClockError extends RaftRules {
  @Override
  protected LeaseRules leases() {
    return new LeaseRules() {
      @Override
      protected Duration length(Duration timeout, Drift clockError) {
        return timeout;
      }
    };
  }
}
