package dev.faultline.protocols.replicated;

import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * What the configuration of a system with elected leaders says of elections.
 *
 * @param leases with the time that a server hears no leader before it stands for election
 * @param heartbeat how often a leader makes itself heard
 * @param preVote does a server ask whether it could win before it stands?
 * @param checkQuorum does a leader step down when it hears from no quorum?
 */
@API(status = API.Status.STABLE)
public record ElectionSettings(
    Lease.Settings leases, Duration heartbeat, boolean preVote, boolean checkQuorum) {
  /** How long a server hears no leader before it stands for election. */
  public DurationRange timeout() {
    return leases.electionTimeout();
  }

  /** Does a server that hears a leader help nobody else to lead? */
  public boolean heedsLeader() {
    return preVote || checkQuorum || leases.reads() == ReadMode.LEASE;
  }

  /**
   * Makes sure that leaders are heard in time.
   *
   * @throws IllegalArgumentException when they are not, saying which rule is broken
   */
  public void check() {
    if (heartbeat.compareTo(timeout().min()) >= 0) {
      throw new IllegalArgumentException(
          "heartbeat is below the shortest election timeout, got "
              + Durations.format(heartbeat)
              + " and "
              + timeout());
    }
    leases.check(heartbeat);
  }
}
