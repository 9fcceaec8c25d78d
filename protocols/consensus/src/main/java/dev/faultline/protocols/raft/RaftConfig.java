package dev.faultline.protocols.raft;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.consensus.common.ConsensusSettingHelpTexts;
import dev.faultline.protocols.replicated.ElectionSettings;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The settings of Raft.
 *
 * @param electionTimeout how long a follower hears no leader, or a candidate wins no election,
 *     before it starts the next one; randomized each time
 * @param heartbeat the heartbeat interval; above 0, and below the minimum election timeout
 * @param entriesPerAppend the most log entries in one message; at least 1
 * @param clientRetry how long a client waits for a response before it tries another server; above 0
 * @param preVote whether a server asks if it could win before it campaigns (dissertation, section
 *     9.6)
 * @param checkQuorum whether a leader steps down when it hears from no majority for an election
 *     timeout (dissertation, section 6.2)
 * @param pipeline the most messages with new entries in flight to a follower whose log is known to
 *     agree; at least 1 (dissertation, section 10.2.1)
 * @param snapshotEvery how many entries a server applies from one snapshot to the next; 0 for no
 *     snapshots (paper, section 7)
 * @param snapshotChunk the most items of a snapshot, keys and sessions, in one message; at least 1
 * @param sessions the most sessions that are kept; 0 for all, and then clients need not ask for one
 *     (dissertation, section 6.3)
 * @param reads how a leader makes sure that it still leads before it answers a read
 * @param clockError how much faster or slower than true time a clock runs at most, as far as leases
 *     rely on it; at least 0 and below 100 % (dissertation, section 6.4.1)
 * @param followerReads whether any server serves reads, after asking the leader for a read index
 *     (dissertation, section 6.4)
 */
@UnknownKeyHint(
    keys = "minInSync",
    advice = "a write needs a majority of the servers, whose number is system.nodes")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set electionTimeout, the silence after which a leader is replaced")
public record RaftConfig(
    @About(
            "How long a follower waits for a leader, or a candidate for votes, before it"
                + " starts an election; randomized each time.")
        DurationRange electionTimeout,
    @About(ConsensusSettingHelpTexts.HEARTBEAT) Duration heartbeat,
    @About("The maximum number of log entries in one message; at least 1.") int entriesPerAppend,
    @About(ConsensusSettingHelpTexts.CLIENT_RETRY) Duration clientRetry,
    @About(
            "Whether a server runs a pre-vote round, to check that it could win, before it starts an election.")
        boolean preVote,
    @About("Whether a leader steps down after an election timeout without a majority.")
        boolean checkQuorum,
    @About("The maximum number of messages with new entries in flight to one follower; at least 1.")
        @Alias("maxInflight")
        int pipeline,
    @About(
            "The number of entries that a server applies between snapshots, each of which"
                + " compacts the log; 0 for no snapshots.")
        int snapshotEvery,
    @About(ConsensusSettingHelpTexts.SNAPSHOT_CHUNK) int snapshotChunk,
    @About(ConsensusSettingHelpTexts.SESSIONS) int sessions,
    @About(ConsensusSettingHelpTexts.READS) ReadMode reads,
    @About(ConsensusSettingHelpTexts.CLOCK_ERROR) Drift clockError,
    @About(ConsensusSettingHelpTexts.FOLLOWER_READS) boolean followerReads) {

  /**
   * The defaults: the paper's timeouts (section 9.3), and a heartbeat of a third of the minimum.
   */
  public static final RaftConfig DEFAULT =
      new RaftConfig(
          DurationRange.parse("150ms..300ms"), Duration.ofMillis(50), 64, Duration.ofMillis(200));

  /** Configures Raft as in the paper, without pipelining or snapshots. */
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
   * Checks that the heartbeat interval is below the minimum election timeout and, with lease reads,
   * below the lease duration.
   *
   * @throws IllegalArgumentException if it is not
   */
  public void check() {
    elections().check();
  }

  /** Returns the settings for elections and leases. */
  public ElectionSettings elections() {
    Lease.Settings leases = new Lease.Settings(reads, electionTimeout, clockError);
    return new ElectionSettings(leases, heartbeat, preVote, checkQuorum);
  }

  /**
   * Returns the default settings, with the client timeout scaled to a network's round-trip time. A
   * write takes two round trips: from the client to the leader, and from the leader to a majority.
   */
  public static RaftConfig fitting(Duration roundTrip) {
    return DEFAULT.with(
        draft -> draft.clientRetry = Waits.fitting(draft.clientRetry, 3, roundTrip));
  }

  /** Returns a copy with the given {@code preVote}. */
  public RaftConfig withPreVote(boolean value) {
    return with(draft -> draft.preVote = value);
  }

  /** Returns a copy with the given {@code checkQuorum}. */
  public RaftConfig withCheckQuorum(boolean value) {
    return with(draft -> draft.checkQuorum = value);
  }

  /** Returns a copy with the given {@code pipeline}. */
  public RaftConfig withPipeline(int value) {
    return with(draft -> draft.pipeline = value);
  }

  /** Returns a copy with the given {@code snapshotEvery} and {@code snapshotChunk}. */
  public RaftConfig withSnapshots(int every, int chunk) {
    return with(draft -> {
      draft.snapshotEvery = every;
      draft.snapshotChunk = chunk;
    });
  }

  /** Returns a copy with the given {@code sessions}. */
  public RaftConfig withSessions(int most) {
    return with(draft -> draft.sessions = most);
  }

  /** Returns a copy that uses lease reads, assuming at most this clock drift. */
  public RaftConfig withLeases(Drift error) {
    return with(draft -> {
      draft.reads = ReadMode.LEASE;
      draft.clockError = error;
    });
  }

  /** Returns a copy with the given {@code followerReads}. */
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

  /** A mutable copy of the settings that the {@code with} methods can change. */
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
