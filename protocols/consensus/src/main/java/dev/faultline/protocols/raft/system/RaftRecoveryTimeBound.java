package dev.faultline.protocols.raft.system;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.CalmTimes;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * The time within which a correct Raft system recovers once a majority is up and the network is
 * fault-free.
 *
 * <p><b>Elections.</b> In the worst case only one of the servers that are up has all committed
 * entries, and it needs the vote of each of the others. Its election timer runs out within the
 * longest timeout, again and again, because a candidate with an older log does not restart it. Its
 * attempt fails only if another server's timer runs out within the time <i>w</i> that it takes to
 * make a term durable and to tell the others, before or after: then one of the others has already
 * given its vote of that term away. With timeouts drawn from a range of width <i>r</i> and <i>s</i>
 * servers up, that is the split vote of the dissertation's section 9.2 with the least possible
 * majority,
 *
 * <pre>  P = 1 - (1 - l)^s,  l = 2w / r,</pre>
 *
 * and draws are fresh for each attempt, so that <i>k</i> attempts fail together with probability
 * P<sup>k</sup>. The bound allows the smallest k for which this is below 1e-9, each with the
 * longest timeout, and one more in which the state that the faults left behind clears up: an
 * isolated leader or a server that returns with a newer term. With pre-vote an attempt is one
 * exchange longer, and <i>w</i> with it. While servers ignore candidates because of a recent
 * leader, one more attempt may find them unwilling, and one more may go by until a leader that has
 * just lost its majority notices.
 *
 * <p><b>Members.</b> Admin commands may have added members: <i>s</i> is a majority of two more than
 * the system starts with, and clients may have two more to ask. Removed servers that do not know it
 * are ignored while there is a leader. One more attempt is for a leader that is on its way out.
 *
 * <p><b>Catching up.</b> The leader brings a majority up to date at a batch per round trip and
 * sync, after a snapshot in chunks where there are snapshots; the bound grows by that with every
 * entry there is.
 *
 * <p><b>Clients.</b> A client may have to try every server in turn before it meets one that knows
 * the leader, and once more. When there are fewer sessions than clients, one that lost its session
 * waits for its turn; the bound grows with the number of clients.
 *
 * <p>A range of timeouts so narrow that nearly all votes split has no useful bound; P counts as at
 * most 0.99.
 */
final class RaftRecoveryTimeBound {
  private final RaftConfig config;
  private final int servers;
  private final CalmTimes times;

  RaftRecoveryTimeBound(RaftConfig config, int servers) {
    this.config = config;
    this.servers = servers;
    this.times = new CalmTimes(config.elections(), config.clientRetry(), config.sessions());
  }

  Recovery recovery() {
    Duration elections = times.elections(contenders(), config.elections().heedsLeader() ? 4 : 2);
    return times.recovery(elections.plus(clients()), catchUpPerEntry(), core());
  }

  private int core() {
    return servers / 2 + 1;
  }

  /** Returns the size of a majority after admin commands have added up to two members. */
  private int contenders() {
    return core() + 1;
  }

  /**
   * Returns the probability that an election attempt fails by a split vote, when only one server is
   * able to win.
   */
  double splitVote() {
    return times.collision(contenders());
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
