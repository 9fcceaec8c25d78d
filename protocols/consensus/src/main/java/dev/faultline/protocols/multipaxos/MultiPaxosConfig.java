package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.ElectionSettings;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * How a Multi-Paxos system is set up. What means the same in Raft has the same name.
 *
 * @param electionTimeout how long a server hears no leader before it stands for election; drawn
 *     anew each time
 * @param heartbeat how often a leader makes itself heard; above 0, and below the shortest election
 *     timeout
 * @param entriesPerAppend the most slots in one message; at least 1
 * @param clientRetry how long a client waits for an answer before it asks another server; above 0
 * @param preVote does a server ask whether a quorum would promise before it stands for election?
 * @param checkQuorum does a leader step down when it hears from no quorum for an election timeout?
 * @param pipeline the most batches under way to one server; at least 1
 * @param snapshotEvery how many slots a server executes from one snapshot to the next; 0 for none
 * @param snapshotChunk the most items of a snapshot, keys and sessions, in one message; at least 1
 * @param window how many slots are proposed at most before the first of them is chosen, and after
 *     how many a new configuration governs; at least 1
 * @param quorum which servers decide
 * @param sessions the most sessions that are kept; 0 for all, and then clients need not ask for one
 *     (Ongaro's dissertation, section 6.3)
 * @param reads how a leader makes sure that it still leads before it answers a read
 * @param clockError how much faster or slower than true time a clock runs at most, as far as leases
 *     rely on it; at least 0 and below 100 % (dissertation, section 6.4.1)
 * @param followerReads do clients read from any server, which asks the leader how far it has to be
 *     (dissertation, section 6.4)?
 */
@API(status = API.Status.STABLE)
public record MultiPaxosConfig(
    @About(
            "How long a server hears no leader before it stands for election; drawn anew each"
                + " time.")
        DurationRange electionTimeout,
    @About(
            "How often a leader makes itself heard; above 0 and below the shortest election"
                + " timeout.")
        Duration heartbeat,
    @About("The most slots in one message; at least 1.") int entriesPerAppend,
    @About(
            "How long a client waits for an answer before it asks another server; above 0. On a"
                + " slow network the default is three round trips.")
        Duration clientRetry,
    @About("Does a server ask whether a quorum would promise before it stands for election?")
        boolean preVote,
    @About("Does a leader step down when it hears from no quorum for an election timeout?")
        boolean checkQuorum,
    @About("The most batches under way to one server; at least 1.") int pipeline,
    @About(
            "How many slots a server executes from one snapshot to the next, which takes their"
                + " place; 0 for no snapshots.")
        int snapshotEvery,
    @About("The most keys and sessions of a snapshot in one message; at least 1.")
        int snapshotChunk,
    @About(
            "How many slots are proposed at most before the first of them is chosen, and after how"
                + " many a new configuration governs; at least 1.")
        int window,
    @About("Which servers decide.") Quorum quorum,
    @About(
            "The most sessions of clients that are kept; the one that was not used for longest"
                + " expires; 0 for all.")
        int sessions,
    @About(
            "How a leader makes sure that it still leads before it answers a read: index hears"
                + " from a quorum first, lease relies on clocks that run at nearly the same rate.")
        ReadMode reads,
    @About(
            "How much faster or slower a clock runs at most, as far as leases rely on it; at least"
                + " 0% and below 100%.")
        Drift clockError,
    @About("Do clients read from any server, which asks the leader how far it has to be?")
        boolean followerReads) {

  /** Raft's timeouts, so that the two can be compared; a majority decides. */
  public static final MultiPaxosConfig DEFAULT =
      new MultiPaxosConfig(
          DurationRange.parse("150ms..300ms"),
          Duration.ofMillis(50),
          64,
          Duration.ofMillis(200),
          false,
          false,
          8,
          0,
          64,
          64,
          new Quorum.Majority(),
          0,
          ReadMode.INDEX,
          Drift.parse("1%"),
          false);

  public MultiPaxosConfig {
    Require.positive("heartbeat", heartbeat);
    Require.positive("clientRetry", clientRetry);
    Require.atLeast(1, "entriesPerAppend", entriesPerAppend);
    Require.atLeast(1, "pipeline", pipeline);
    Require.atLeast(0, "snapshotEvery", snapshotEvery);
    Require.atLeast(1, "snapshotChunk", snapshotChunk);
    Require.atLeast(1, "window", window);
    Require.atLeast(0, "sessions", sessions);
    Lease.requireLasting(clockError);
  }

  /**
   * The default on a network with such round trips. A client hears of a write after two: its own,
   * and the leader's to a quorum.
   */
  public static MultiPaxosConfig fitting(Duration roundTrip) {
    return new MultiPaxosConfig(
        DEFAULT.electionTimeout,
        DEFAULT.heartbeat,
        DEFAULT.entriesPerAppend,
        Waits.fitting(DEFAULT.clientRetry, 3, roundTrip),
        DEFAULT.preVote,
        DEFAULT.checkQuorum,
        DEFAULT.pipeline,
        DEFAULT.snapshotEvery,
        DEFAULT.snapshotChunk,
        DEFAULT.window,
        DEFAULT.quorum,
        DEFAULT.sessions,
        DEFAULT.reads,
        DEFAULT.clockError,
        DEFAULT.followerReads);
  }

  /**
   * Makes sure that the settings work together.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public void check() {
    elections().check();
  }

  /** What it says of elections, and of leases. */
  public ElectionSettings elections() {
    Lease.Settings leases = new Lease.Settings(reads, electionTimeout, clockError);
    return new ElectionSettings(leases, heartbeat, preVote, checkQuorum);
  }
}
