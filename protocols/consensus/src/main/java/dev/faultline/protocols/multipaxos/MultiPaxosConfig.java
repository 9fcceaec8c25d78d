package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.consensus.common.ConsensusSettingHelpTexts;
import dev.faultline.protocols.quorum.Quorum;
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

/**
 * The settings of Multi-Paxos. Settings that Raft also has use the same names.
 *
 * @param electionTimeout how long a server hears no leader before it stands for election;
 *     randomized each time
 * @param heartbeat the heartbeat interval; above 0, and below the minimum election timeout
 * @param entriesPerAppend the most slots in one message; at least 1
 * @param clientRetry how long a client waits for a response before it tries another server; above 0
 * @param preVote whether a server asks if a quorum would promise before it campaigns
 * @param checkQuorum whether a leader steps down after an election timeout without a quorum
 * @param pipeline the most batches in flight to one server; at least 1
 * @param snapshotEvery how many slots a server executes from one snapshot to the next; 0 for none
 * @param snapshotChunk the most items of a snapshot, keys and sessions, in one message; at least 1
 * @param window the most slots that are proposed but not yet chosen, and the delay in slots before
 *     a new configuration takes effect; at least 1
 * @param quorum the quorum system
 * @param sessions the most sessions that are kept; 0 for all, and then clients need not ask for one
 *     (Ongaro's dissertation, section 6.3)
 * @param reads how a leader makes sure that it still leads before it answers a read
 * @param clockError how much faster or slower than true time a clock runs at most, as far as leases
 *     rely on it; at least 0 and below 100 % (dissertation, section 6.4.1)
 * @param followerReads whether any server serves reads, after asking the leader for a read slot
 *     (dissertation, section 6.4)
 */
@UnknownKeyHint(
    keys = "minInSync",
    advice = "set quorum, which says how many servers must accept a value")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set electionTimeout, the silence after which a leader is replaced")
public record MultiPaxosConfig(
    @About(
            "How long a server waits without hearing from a leader before it starts an"
                + " election; randomized each time.")
        DurationRange electionTimeout,
    @About(ConsensusSettingHelpTexts.HEARTBEAT) Duration heartbeat,
    @About("The maximum number of slots in one message; at least 1.") int entriesPerAppend,
    @About(ConsensusSettingHelpTexts.CLIENT_RETRY) Duration clientRetry,
    @About(
            "Whether a server runs a pre-vote round, to check that a quorum would promise, before it starts an election.")
        boolean preVote,
    @About("Whether a leader steps down after an election timeout without a quorum.")
        boolean checkQuorum,
    @About("The maximum number of batches in flight to one server; at least 1.")
        @Alias("maxInflight")
        int pipeline,
    @About(
            "The number of slots that a server executes between snapshots, each of which"
                + " compacts the log; 0 for no snapshots.")
        int snapshotEvery,
    @About(ConsensusSettingHelpTexts.SNAPSHOT_CHUNK) int snapshotChunk,
    @About(
            "The maximum number of slots that are proposed but not yet chosen, and the delay in slots before a new configuration takes effect; at least 1.")
        int window,
    @About("The quorum system.") Quorum quorum,
    @About(ConsensusSettingHelpTexts.SESSIONS) int sessions,
    @About(ConsensusSettingHelpTexts.READS) ReadMode reads,
    @About(ConsensusSettingHelpTexts.CLOCK_ERROR) Drift clockError,
    @About(ConsensusSettingHelpTexts.FOLLOWER_READS) boolean followerReads) {

  /** The defaults: majority quorums, and Raft's timeouts so that the two can be compared. */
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
   * Returns the default settings, with the client timeout scaled to a network's round-trip time. A
   * write takes two round trips: from the client to the leader, and from the leader to a quorum.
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
}
