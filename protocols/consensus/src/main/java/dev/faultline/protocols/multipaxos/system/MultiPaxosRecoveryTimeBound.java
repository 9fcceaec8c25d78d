package dev.faultline.protocols.multipaxos.system;

import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.replicated.RecoveryTimeBounds;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * Computes the time within which Multi-Paxos must recover once a quorum is up and faults have
 * ended.
 *
 * <p><b>Elections.</b> Any running member can win, because it learns missing values from the
 * promises, and a promise resets the acceptor's election timer. An attempt fails only if another
 * server times out within <i>w</i> of it, the time to persist and send a promise. With <i>s</i>
 * running servers and a timeout range of width <i>r</i>, the probability of that is at most
 *
 * <pre>  P = 1 - (1 - l)^s,  l = 2w / r.</pre>
 *
 * Attempts are independent. The bound allows the smallest number <i>k</i> of attempts with
 * P<sup>k</sup> below 1e-9, each with the maximum timeout. P is capped at 0.99, because a very
 * narrow range has no useful bound. One more attempt covers an isolated leader, or a server that
 * returns with a higher ballot. Pre-vote adds a round trip to each attempt and to <i>w</i>. Sticky
 * leaders add two attempts: one that is ignored, and one until a leader notices that it lost its
 * quorum.
 *
 * <p><b>Catching up.</b> A lagging server gets one batch or snapshot chunk per round trip and sync,
 * so the bound grows with the number of slots. A snapshot has at most one item per slot.
 *
 * <p><b>Clients.</b> A client may have to try every server, and then the leader. With fewer
 * sessions than clients it may also wait for a session, so the bound grows with the number of
 * clients.
 */
final class MultiPaxosRecoveryTimeBound {
  private final MultiPaxosConfig config;
  private final int servers;
  private final QuorumSystem quorums;
  private final RecoveryTimeBounds times;

  MultiPaxosRecoveryTimeBound(MultiPaxosConfig config, int servers, QuorumSystem quorums) {
    this.config = config;
    this.servers = servers;
    this.quorums = quorums;
    this.times =
        new RecoveryTimeBounds(config.elections(), config.clientRetry(), config.sessions());
  }

  Recovery recovery() {
    Duration elections =
        times.elections(requiredServers(), config.elections().heedsLeader() ? 3 : 1);
    return times.recovery(elections.plus(clients()), catchUpPerSlot(), requiredServers());
  }

  private int requiredServers() {
    return servers - quorums.survives();
  }

  private Duration catchUpPerSlot() {
    return times.exchange().dividedBy(Math.min(config.entriesPerAppend(), config.snapshotChunk()));
  }

  private Duration clients() {
    return times.request().multipliedBy(servers + 1L);
  }
}
