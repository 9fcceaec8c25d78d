package dev.faultline.protocols.logs;

import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.ElectionUpgradeValidator;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;

/**
 * The settings of an embedded Raft or Multi-Paxos log that users can change. Check-quorum, pre-vote
 * and pipelining are always on, as is usual in production.
 *
 * @param electionTimeout its minimum is three heartbeat intervals
 * @param snapshotEvery the number of commands between snapshots; 0 for no snapshots
 */
public record LogSettings(DurationRange electionTimeout, int snapshotEvery, Duration clientRetry) {
  /**
   * The help text of the setting that selects Raft or Multi-Paxos. All systems with an embedded log
   * share the help texts of this class.
   */
  public static final String LOG = "The protocol that replicates the log.";

  public static final String ELECTION_TIMEOUT =
      "How long a server waits without hearing from a leader before it starts an election; at least 1ms. The heartbeat interval is a third of the minimum.";
  public static final String SNAPSHOTS =
      "The number of commands that a log server executes between snapshots; 0 for no snapshots.";
  public static final String CLIENT_RETRY =
      "How long a client waits for a response before it retries; at least 1ms, and with a log each timeout doubles the wait, up to eight times this value. On a slow network the default is three round trips.";

  private static final int SNAPSHOT_CHUNK = 64;

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException with a message that begins with the invalid setting's name
   */
  public void check() {
    Require.atLeast(Duration.ofMillis(1), "electionTimeout", electionTimeout.min());
    Require.withinADay("electionTimeout", electionTimeout.max());
    Require.atLeast(0, "snapshotEvery", snapshotEvery);
    Require.atLeast(Duration.ofMillis(1), "clientRetry", clientRetry);
  }

  /**
   * Checks that servers with these settings can run alongside servers with the upgraded settings.
   *
   * @throws IllegalArgumentException if they cannot
   */
  public void checkUpgrade(LogSettings upgraded) {
    ElectionUpgradeValidator.check(raft().elections(), upgraded.raft().elections());
  }

  Duration heartbeat() {
    return electionTimeout.min().dividedBy(3);
  }

  public RaftConfig raft() {
    return new RaftConfig(
            electionTimeout, heartbeat(), RaftConfig.DEFAULT.entriesPerAppend(), clientRetry)
        .withPreVote(true)
        .withCheckQuorum(true)
        .withPipeline(MultiPaxosConfig.DEFAULT.pipeline())
        .withSnapshots(snapshotEvery, SNAPSHOT_CHUNK);
  }

  public MultiPaxosConfig multiPaxos() {
    RaftConfig same = raft();
    MultiPaxosConfig usual = MultiPaxosConfig.DEFAULT;
    return new MultiPaxosConfig(
        same.electionTimeout(),
        same.heartbeat(),
        same.entriesPerAppend(),
        same.clientRetry(),
        same.preVote(),
        same.checkQuorum(),
        same.pipeline(),
        same.snapshotEvery(),
        same.snapshotChunk(),
        usual.window(),
        usual.quorum(),
        same.sessions(),
        same.reads(),
        same.clockError(),
        same.followerReads());
  }
}
