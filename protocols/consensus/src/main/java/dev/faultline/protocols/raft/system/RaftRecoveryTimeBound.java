package dev.faultline.protocols.raft.system;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.RecoveryTimeBounds;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * Computes the time within which Raft must recover once a majority is up and faults have ended.
 *
 * <p><b>Elections.</b> In the worst case only one running server has all committed entries, and it
 * needs every other running server's vote. It starts an election at least once per maximum timeout,
 * because candidates with older logs do not reset its timer. An attempt fails only if another
 * server times out within <i>w</i> of it, the time to persist and send a new term. With <i>s</i>
 * running servers and a timeout range of width <i>r</i>, the probability of this split vote is
 * (dissertation, section 9.2)
 *
 * <pre>  P = 1 - (1 - l)^s,  l = 2w / r.</pre>
 *
 * Attempts are independent. The bound allows the smallest number <i>k</i> of attempts with
 * P<sup>k</sup> below 1e-9, each with the maximum timeout. P is capped at 0.99, because a very
 * narrow range has no useful bound. One more attempt covers an isolated leader, or a server that
 * returns with a newer term. Pre-vote adds a round trip to each attempt and to <i>w</i>. Sticky
 * leaders add two attempts: one that is ignored, and one until a leader notices that it lost its
 * majority.
 *
 * <p><b>Members.</b> The bound allows for two servers that admin commands added, both in <i>s</i>
 * and in the servers that clients try. One more attempt covers a leader that is being removed.
 * Removed servers cost nothing, because they are ignored while there is a leader.
 *
 * <p><b>Catching up.</b> A lagging follower gets one batch or snapshot chunk per round trip and
 * sync, so the bound grows with the number of entries.
 *
 * <p><b>Clients.</b> A client may have to try every server, and then the leader. With fewer
 * sessions than clients it may also wait for a session, so the bound grows with the number of
 * clients.
 */
final class RaftRecoveryTimeBound {
  private final RaftConfig config;
  private final int servers;
  private final RecoveryTimeBounds times;

  RaftRecoveryTimeBound(RaftConfig config, int servers) {
    this.config = config;
    this.servers = servers;
    this.times =
        new RecoveryTimeBounds(config.elections(), config.clientRetry(), config.sessions());
  }

  Recovery recovery() {
    Duration elections = times.elections(contenders(), config.elections().heedsLeader() ? 4 : 2);
    return times.recovery(elections.plus(clients()), catchUpPerEntry(), requiredServers());
  }

  private int requiredServers() {
    return servers / 2 + 1;
  }

  /** Returns the size of a majority if admin commands have added two members. */
  private int contenders() {
    return requiredServers() + 1;
  }

  private Duration catchUpPerEntry() {
    Duration entry = times.exchange().dividedBy(config.entriesPerAppend());
    return config.snapshotEvery() == 0 ? entry : entry.plus(snapshotPerEntry());
  }

  /**
   * Returns the snapshot transfer time per log entry. An entry adds at most two items to a
   * snapshot: a key and a session.
   */
  private Duration snapshotPerEntry() {
    return times.exchange().multipliedBy(2).dividedBy(config.snapshotChunk());
  }

  private Duration clients() {
    return times.request().multipliedBy(servers + 3L);
  }
}
