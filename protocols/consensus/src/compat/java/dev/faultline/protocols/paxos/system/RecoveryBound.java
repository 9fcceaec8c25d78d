package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.Pace;
import java.time.Duration;

/**
 * @deprecated Use {@link PaxosRecoveryTimeBound}.
 */
@Deprecated
public final class RecoveryBound extends PaxosRecoveryTimeBound {
  public RecoveryBound(Pace pace, Duration clientRetry, int proposers, int hops) {
    super(pace, clientRetry, proposers, hops);
  }
}
