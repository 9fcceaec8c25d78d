package dev.faultline.protocols.replicated;

import dev.faultline.values.Drift;
import java.time.Duration;

/** The rules for lease reads, which flaws override (Ongaro's dissertation, section 6.4.1). */
public class LeaseRules {
  /**
   * Returns the lease duration: the time that passes on the slowest allowed clock while the
   * shortest election timeout passes on the fastest.
   *
   * @param timeout the shortest election timeout
   * @param clockError the maximum drift of a clock, in either direction
   */
  protected Duration length(Duration timeout, Drift clockError) {
    return Lease.length(timeout, clockError);
  }

  /**
   * Returns whether the lease is still valid. It is checked whenever reads are to be served.
   *
   * @param sinceSentNanos the time since the round that a quorum acknowledged was sent
   */
  protected boolean isRunning(long sinceSentNanos, long lengthNanos) {
    return sinceSentNanos < lengthNanos;
  }

  /**
   * Returns whether a restarted server acts as if it had just heard from a leader, whose lease may
   * still depend on it (dissertation, section 6.4.1).
   *
   * @param leases whether leases are enabled
   */
  protected boolean beginsAsFollower(boolean leases) {
    return leases;
  }

  /** Returns whether the leader keeps its lease, which it must not after a leadership transfer. */
  protected boolean isKept(boolean handedOver) {
    return !handedOver;
  }
}
