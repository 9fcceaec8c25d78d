package dev.faultline.protocols.logs;

import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.ElectionUpgrade;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;

/**
 * What a system says of the log that it stands on. The rest is as people run such logs: a leader
 * that hears from no majority makes room for another, a server that was cut off does not depose
 * anybody when it is back, and commands do not wait for each other on their way.
 *
 * @param electionTimeout a leader makes itself heard three times in the shortest
 * @param snapshotEvery commands from one snapshot to the next; 0 for no snapshots
 */
public record LogSettings(DurationRange electionTimeout, int snapshotEvery, Duration clientRetry) {
  /** What the settings of such systems say of themselves. */
  public static final String LOG = "Which protocol keeps the replicated log.";

  public static final String ELECTION_TIMEOUT =
      "How long servers hear no leader before one stands for election; 1ms at least. A leader makes itself heard three times in the shortest.";
  public static final String SNAPSHOTS =
      "How many commands a server of the log executes from one snapshot to the next; 0 for no snapshots.";
  public static final String CLIENT_RETRY =
      "How long a client waits for an answer before it asks again; 1ms at least. With a log, each wait in vain doubles that, up to eight times. On a slow network the default is three round trips.";

  private static final int SNAPSHOT_CHUNK = 64;

  /**
   * Makes sure that these are settings which people may state.
   *
   * @throws IllegalArgumentException when they are not, beginning with the name of one
   */
  public void check() {
    Require.atLeast(Duration.ofMillis(1), "electionTimeout", electionTimeout.min());
    Require.withinADay("electionTimeout", electionTimeout.max());
    Require.atLeast(0, "snapshotEvery", snapshotEvery);
    Require.atLeast(Duration.ofMillis(1), "clientRetry", clientRetry);
  }

  /**
   * Makes sure that servers with these settings and with others get along.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public void checkUpgrade(LogSettings upgraded) {
    ElectionUpgrade.check(raft().elections(), upgraded.raft().elections());
  }

  /** How often a leader makes itself heard. */
  Duration heartbeat() {
    return electionTimeout.min().dividedBy(3);
  }

  /** As Raft is told. */
  public RaftConfig raft() {
    return new RaftConfig(
            electionTimeout, heartbeat(), RaftConfig.DEFAULT.entriesPerAppend(), clientRetry)
        .withPreVote(true)
        .withCheckQuorum(true)
        .withPipeline(MultiPaxosConfig.DEFAULT.pipeline())
        .withSnapshots(snapshotEvery, SNAPSHOT_CHUNK);
  }

  /** As Multi-Paxos is told. */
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
