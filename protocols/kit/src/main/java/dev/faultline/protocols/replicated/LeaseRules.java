package dev.faultline.protocols.replicated;

import dev.faultline.values.Drift;
import java.time.Duration;
import org.apiguardian.api.API;

/** The rules by which a leader answers reads on its own: Ongaro's dissertation, section 6.4.1. */
@API(status = API.Status.STABLE)
public class LeaseRules {
  /**
   * How long nobody else can lead once a quorum has heard this leader: the shortest election
   * timeout on the fastest clock, measured on the slowest.
   *
   * @param timeout the shortest election timeout
   * @param clockError how much faster or slower than true time a clock runs at most
   */
  protected Duration length(Duration timeout, Drift clockError) {
    return Lease.length(timeout, clockError);
  }

  /**
   * A lease is judged for each read, when it is to be answered.
   *
   * @param sinceSentNanos since the round was sent that a quorum has answered
   */
  protected boolean isRunning(long sinceSentNanos, long lengthNanos) {
    return sinceSentNanos < lengthNanos;
  }

  /**
   * A server that comes back may have heard a leader just before, which still counts on it: it
   * begins as if it had (dissertation, section 6.4.1).
   *
   * @param leases does the system have leases?
   */
  protected boolean beginsAsFollower(boolean leases) {
    return leases;
  }

  /** A leader that told another to take over gives up its lease. */
  protected boolean isKept(boolean handedOver) {
    return !handedOver;
  }
}
