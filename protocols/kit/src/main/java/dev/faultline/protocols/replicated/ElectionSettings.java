package dev.faultline.protocols.replicated;

import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * The election settings of a leader-based system.
 *
 * @param leases the lease settings, which include the election timeout
 * @param heartbeat the interval between a leader's heartbeats
 * @param preVote whether a server asks if it could win before it starts an election
 * @param checkQuorum whether a leader steps down when no quorum responds
 */
public record ElectionSettings(
    Lease.Settings leases, Duration heartbeat, boolean preVote, boolean checkQuorum) {
  /** Returns the election timeout. */
  public DurationRange timeout() {
    return leases.electionTimeout();
  }

  /** Returns whether leaders are sticky: a server with a live leader votes for no other. */
  public boolean heedsLeader() {
    return preVote || checkQuorum || leases.reads() == ReadMode.LEASE;
  }

  /**
   * Requires that the heartbeat interval is shorter than the election timeout and the lease.
   *
   * @throws IllegalArgumentException if it is not
   */
  public void check() {
    if (heartbeat.compareTo(timeout().min()) >= 0) {
      throw new IllegalArgumentException(
          "heartbeat must be below the shortest election timeout, got "
              + Durations.format(heartbeat)
              + " and "
              + timeout());
    }
    leases.check(heartbeat);
  }
}
