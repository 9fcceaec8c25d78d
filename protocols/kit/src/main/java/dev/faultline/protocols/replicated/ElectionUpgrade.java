package dev.faultline.protocols.replicated;

import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Locale;

/**
 * What becomes of elections while servers with two configurations work together, because they are
 * upgraded one after the other.
 */
public final class ElectionUpgrade {
  private ElectionUpgrade() {}

  /**
   * Makes sure that leaders and servers of both kinds get along.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public static void check(ElectionSettings before, ElectionSettings after) {
    requireSameReads(before.leases().reads(), after.leases().reads());
    if (before.leases().reads() == ReadMode.LEASE) {
      requireSameLeases(before.leases(), after.leases());
    }
    requireHeardInTime(before, after);
    requireHeardInTime(after, before);
    requireQuorumCheck(before, after);
  }

  /** A lease counts on all voters, upgraded or not (Ongaro's dissertation, section 6.4.1). */
  private static void requireSameReads(ReadMode before, ReadMode after) {
    if (before != after) {
      throw new IllegalArgumentException(
          "an upgrade keeps reads: a voter that does not know of the lease elects another leader"
              + " within it, got "
              + word(before)
              + " and "
              + word(after));
    }
  }

  private static void requireSameLeases(Lease.Settings before, Lease.Settings after) {
    Duration shortest = before.electionTimeout().min();
    Duration upgraded = after.electionTimeout().min();
    if (!shortest.equals(upgraded)) {
      throw new IllegalArgumentException(
          "with leases, an upgrade keeps the shortest electionTimeout: a voter with a shorter one"
              + " elects another leader within the lease, got "
              + Durations.format(shortest)
              + " and "
              + Durations.format(upgraded));
    }
    if (!before.clockError().equals(after.clockError())) {
      throw new IllegalArgumentException(
          "with leases, an upgrade keeps clockError: a leader that assumes a smaller one keeps its"
              + " lease too long, got "
              + before.clockError()
              + " and "
              + after.clockError());
    }
  }

  private static String word(ReadMode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  private static void requireHeardInTime(ElectionSettings leader, ElectionSettings follower) {
    if (leader.heartbeat().compareTo(follower.timeout().min()) >= 0) {
      throw new IllegalArgumentException(
          "heartbeat is below the shortest election timeout before an upgrade and after it, or"
              + " servers lose patience with a leader of the other kind, got "
              + Durations.format(leader.heartbeat())
              + " and "
              + follower.timeout());
    }
  }

  /**
   * Servers that know nothing of pre-votes raise their terms as ever, and those that were upgraded
   * give them no vote while they hear a leader. So a leader that most have left must notice by
   * itself: etcd issue 8501 and pull request 9586 tell of a system that stood still during such an
   * upgrade.
   */
  private static void requireQuorumCheck(ElectionSettings before, ElectionSettings after) {
    if (after.preVote() && !after.checkQuorum() && !before.heedsLeader()) {
      throw new IllegalArgumentException(
          "preVote comes with checkQuorum, or after it: servers that do not ask first raise their"
              + " terms as ever, and a leader that they left must step down by itself"
              + " (etcd#8501)");
    }
  }
}
