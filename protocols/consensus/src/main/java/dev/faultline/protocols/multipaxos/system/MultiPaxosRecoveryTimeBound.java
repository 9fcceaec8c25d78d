package dev.faultline.protocols.multipaxos.system;

import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.replicated.CalmTimes;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * The time within which a correct Multi-Paxos system recovers once a quorum is up and the network
 * is fault-free.
 *
 * <p><b>Elections.</b> Any member that is up can win: what it lacks it learns from those who
 * promise. A promise restarts the timer of whoever gives it. An attempt fails only if another
 * server's timer runs out within the time <i>w</i> that it takes to make a promise durable and to
 * tell the others, before or after. With timeouts drawn from a range of width <i>r</i> and <i>s</i>
 * servers up that happens with a probability of at most
 *
 * <pre>  P = 1 - (1 - l)^s,  l = 2w / r,</pre>
 *
 * and draws are fresh for each attempt, so that <i>k</i> attempts fail together with probability
 * P<sup>k</sup>. The bound allows the smallest k for which this is below 1e-9, each with the
 * longest timeout, and one more in which the state that the faults left behind clears up: an
 * isolated leader or a server that returns with a higher ballot. With pre-vote an attempt is one
 * exchange longer, and <i>w</i> with it. While servers ignore candidates because of a recent
 * leader, one more attempt may find them unwilling, and one more may go by until a leader that has
 * just lost its quorum notices.
 *
 * <p><b>Catching up.</b> Servers that missed slots get them at a batch, or at a snapshot chunk, per
 * round trip and sync; the bound grows by that with every slot there is. A snapshot has no more
 * items than there were slots.
 *
 * <p><b>Clients.</b> A client may have to try every server in turn before it meets one that knows
 * the leader, and once more. When there are fewer sessions than clients, one that lost its session
 * waits for its turn; the bound grows with the number of clients.
 *
 * <p>A range of timeouts so narrow that nearly all attempts collide has no useful bound; P counts
 * as at most 0.99.
 */
final class MultiPaxosRecoveryTimeBound {
  private final MultiPaxosConfig config;
  private final int servers;
  private final QuorumSystem quorums;
  private final CalmTimes times;

  MultiPaxosRecoveryTimeBound(MultiPaxosConfig config, int servers, QuorumSystem quorums) {
    this.config = config;
    this.servers = servers;
    this.quorums = quorums;
    this.times = new CalmTimes(config.elections(), config.clientRetry(), config.sessions());
  }

  Recovery recovery() {
    Duration elections = times.elections(core(), config.elections().heedsLeader() ? 3 : 1);
    return times.recovery(elections.plus(clients()), catchUpPerSlot(), core());
  }

  /**
   * Returns how many servers must be up so that, whichever they are, both Paxos phases have a
   * quorum.
   */
  private int core() {
    return servers - quorums.survives();
  }

  private Duration catchUpPerSlot() {
    return times.exchange().dividedBy(Math.min(config.entriesPerAppend(), config.snapshotChunk()));
  }

  private Duration clients() {
    return times.request().multipliedBy(servers + 1L);
  }
}
