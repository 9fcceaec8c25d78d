package dev.faultline.protocols.raft;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.replicated.ElectionSettings;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * How a Raft system is set up.
 *
 * @param electionTimeout how long a follower hears no leader, or a candidate wins no election,
 *     before it starts the next one; drawn anew each time
 * @param heartbeat how often a leader makes itself heard; above 0, and below the shortest election
 *     timeout
 * @param entriesPerAppend the most log entries in one message; at least 1
 * @param clientRetry how long a client waits for an answer before it asks another server; above 0
 * @param preVote does a server ask whether it could win before it stands for election
 *     (dissertation, section 9.6)?
 * @param checkQuorum does a leader step down when it hears from no majority for an election timeout
 *     (dissertation, section 6.2)?
 * @param pipeline the most messages with new entries under way to a follower whose log is known to
 *     agree; at least 1 (dissertation, section 10.2.1)
 * @param snapshotEvery how many entries a server applies from one snapshot to the next; 0 for no
 *     snapshots (paper, section 7)
 * @param snapshotChunk the most items of a snapshot, keys and sessions, in one message; at least 1
 * @param sessions the most sessions that are kept; 0 for all, and then clients need not ask for one
 *     (dissertation, section 6.3)
 * @param reads how a leader makes sure that it still leads before it answers a read
 * @param clockError how much faster or slower than true time a clock runs at most, as far as leases
 *     rely on it; at least 0 and below 100 % (dissertation, section 6.4.1)
 * @param followerReads do clients read from any server, which asks the leader how far it has to be
 *     (dissertation, section 6.4)?
 */
@API(status = API.Status.STABLE)
public record RaftConfig(
    @About(
            "How long a follower hears no leader, or a candidate wins no election, before it starts"
                + " the next one; drawn anew each time.")
        DurationRange electionTimeout,
    @About(
            "How often a leader makes itself heard; above 0 and below the shortest election"
                + " timeout.")
        Duration heartbeat,
    @About("The most log entries in one message; at least 1.") int entriesPerAppend,
    @About(
            "How long a client waits for an answer before it asks another server; above 0. On a"
                + " slow network the default is three round trips.")
        Duration clientRetry,
    @About("Does a server ask whether it could win before it stands for election?") boolean preVote,
    @About("Does a leader step down when it hears from no majority for an election timeout?")
        boolean checkQuorum,
    @About("The most messages with new entries under way to a follower; at least 1.") int pipeline,
    @About(
            "How many entries a server applies from one snapshot to the next, which takes the place"
                + " of the log so far; 0 for no snapshots.")
        int snapshotEvery,
    @About("The most keys and sessions of a snapshot in one message; at least 1.")
        int snapshotChunk,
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

  /** The paper's timeouts (section 9.3), and a heartbeat of a third of the shortest. */
  public static final RaftConfig DEFAULT =
      new RaftConfig(
          DurationRange.parse("150ms..300ms"), Duration.ofMillis(50), 64, Duration.ofMillis(200));

  /** Raft as in the paper, with one message at a time to each follower, and no snapshots. */
  public RaftConfig(
      DurationRange electionTimeout,
      Duration heartbeat,
      int entriesPerAppend,
      Duration clientRetry) {
    this(
        electionTimeout,
        heartbeat,
        entriesPerAppend,
        clientRetry,
        false,
        false,
        1,
        0,
        64,
        0,
        ReadMode.INDEX,
        Drift.parse("1%"),
        false);
  }

  public RaftConfig {
    Require.positive("heartbeat", heartbeat);
    Require.positive("clientRetry", clientRetry);
    Require.atLeast(1, "entriesPerAppend", entriesPerAppend);
    Require.atLeast(1, "pipeline", pipeline);
    Require.atLeast(0, "snapshotEvery", snapshotEvery);
    Require.atLeast(1, "snapshotChunk", snapshotChunk);
    Require.atLeast(0, "sessions", sessions);
    Lease.requireLasting(clockError);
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

  /**
   * The default on a network with such round trips. A client hears of a write after two: its own,
   * and the leader's to a majority.
   */
  public static RaftConfig fitting(Duration roundTrip) {
    return DEFAULT.with(
        draft -> draft.clientRetry = Waits.fitting(draft.clientRetry, 3, roundTrip));
  }

  /** The same, with another {@code preVote}. */
  public RaftConfig withPreVote(boolean value) {
    return with(draft -> draft.preVote = value);
  }

  /** The same, with another {@code checkQuorum}. */
  public RaftConfig withCheckQuorum(boolean value) {
    return with(draft -> draft.checkQuorum = value);
  }

  /** The same, with another {@code pipeline}. */
  public RaftConfig withPipeline(int value) {
    return with(draft -> draft.pipeline = value);
  }

  /** The same, with other snapshots: {@code snapshotEvery} and {@code snapshotChunk}. */
  public RaftConfig withSnapshots(int every, int chunk) {
    return with(draft -> {
      draft.snapshotEvery = every;
      draft.snapshotChunk = chunk;
    });
  }

  /** The same, with another {@code sessions}. */
  public RaftConfig withSessions(int most) {
    return with(draft -> draft.sessions = most);
  }

  /** The same, with reads by leases under which clocks are off by at most so much. */
  public RaftConfig withLeases(Drift error) {
    return with(draft -> {
      draft.reads = ReadMode.LEASE;
      draft.clockError = error;
    });
  }

  /** The same, with another {@code followerReads}. */
  public RaftConfig withFollowerReads(boolean value) {
    return with(draft -> draft.followerReads = value);
  }

  private RaftConfig with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new RaftConfig(
        electionTimeout,
        heartbeat,
        entriesPerAppend,
        draft.clientRetry,
        draft.preVote,
        draft.checkQuorum,
        draft.pipeline,
        draft.snapshotEvery,
        draft.snapshotChunk,
        draft.sessions,
        draft.reads,
        draft.clockError,
        draft.followerReads);
  }

  /** What may become different. */
  private static final class Draft {
    private Duration clientRetry;
    private boolean preVote;
    private boolean checkQuorum;
    private int pipeline;
    private int snapshotEvery;
    private int snapshotChunk;
    private int sessions;
    private ReadMode reads;
    private Drift clockError;
    private boolean followerReads;

    private Draft(RaftConfig from) {
      clientRetry = from.clientRetry;
      preVote = from.preVote;
      checkQuorum = from.checkQuorum;
      pipeline = from.pipeline;
      snapshotEvery = from.snapshotEvery;
      snapshotChunk = from.snapshotChunk;
      sessions = from.sessions;
      reads = from.reads;
      clockError = from.clockError;
      followerReads = from.followerReads;
    }
  }
}
