package dev.faultline.protocols.replicated;

import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Locale;

/** Validates that old and new election settings can coexist during a rolling upgrade. */
public final class ElectionUpgradeValidator {
  ElectionUpgradeValidator() {}

  public static void check(ElectionSettings before, ElectionSettings after) {
    requireSameReads(before.leases().reads(), after.leases().reads());
    if (before.leases().reads() == ReadMode.LEASE) {
      requireSameLeases(before.leases(), after.leases());
    }
    requireTimelyHeartbeats(before, after);
    requireTimelyHeartbeats(after, before);
    requireQuorumCheck(before, after);
  }

  /**
   * Requires that an upgrade keeps the read mode, because a lease depends on all voters, upgraded
   * or not (Ongaro's dissertation, section 6.4.1).
   */
  private static void requireSameReads(ReadMode before, ReadMode after) {
    if (before != after) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'reads', because a voter without leases could elect a new leader during a lease, got "
              + lowerCase(before)
              + " and "
              + lowerCase(after));
    }
  }

  private static void requireSameLeases(Lease.Settings before, Lease.Settings after) {
    Duration shortest = before.electionTimeout().min();
    Duration upgraded = after.electionTimeout().min();
    if (!shortest.equals(upgraded)) {
      throw new IllegalArgumentException(
          "with leases, an upgrade cannot change the shortest electionTimeout: a voter with a shorter one"
              + " elects another leader within the lease, got "
              + Durations.format(shortest)
              + " and "
              + Durations.format(upgraded));
    }
    if (!before.clockError().equals(after.clockError())) {
      throw new IllegalArgumentException(
          "with leases, an upgrade cannot change clockError: a leader that assumes a smaller one keeps its"
              + " lease too long, got "
              + before.clockError()
              + " and "
              + after.clockError());
    }
  }

  private static String lowerCase(ReadMode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  private static void requireTimelyHeartbeats(ElectionSettings leader, ElectionSettings follower) {
    if (leader.heartbeat().compareTo(follower.timeout().min()) >= 0) {
      throw new IllegalArgumentException(
          "heartbeat must be below the shortest election timeout before and after an upgrade, or followers time out on a leader of the other version, got "
              + Durations.format(leader.heartbeat())
              + " and "
              + follower.timeout());
    }
  }

  /**
   * Requires check-quorum in an upgrade that enables pre-vote on servers without leader stickiness.
   * The old servers still increment their terms, and upgraded servers refuse them a vote while they
   * have a leader. A leader that has lost its majority must therefore step down by itself: etcd
   * issue 8501 and pull request 9586 describe a cluster that stalled during such an upgrade.
   */
  private static void requireQuorumCheck(ElectionSettings before, ElectionSettings after) {
    if (after.preVote() && !after.checkQuorum() && !before.heedsLeader()) {
      throw new IllegalArgumentException(
          "preVote can be enabled in an upgrade only if checkQuorum is on: servers without pre-vote still raise their terms, and a leader that has lost them must step down"
              + " (etcd#8501)");
    }
  }
}
