package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.Pace;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * How soon correct proposers get a value decided once a quorum is up and the network is calm.
 *
 * <p><b>Duels.</b> In the worst case all <i>p</i> proposers want a decision about one key. A ballot
 * that takes <i>t</i> goes through unless another one begins within <i>t</i> before it or after it.
 * Proposers that were refused wait for times drawn from a range of width <i>r</i>, which doubles
 * with each refusal up to {@link Pace#MOST_DOUBLINGS} times, so that after <i>d</i> doublings a
 * ballot fails with probability at most
 *
 * <pre>  P(d) = 1 - (1 - w)^(p - 1),  w = 2t / (r 2^d),</pre>
 *
 * and draws are fresh for each ballot, so that ballots fail one after the other with the product of
 * these. The bound allows as many as bring the product below 1e-9, each after the longest back-off,
 * and time for what the faults left behind: a ballot whose messages were lost and whose proposer
 * has to run out of patience, as long as any, first in one phase and then in the other, and one
 * that is refused because an acceptor knows a higher ballot, after a back-off as long as any.
 *
 * <p><b>Clients.</b> A client may have to try every proposer in turn, and once more.
 *
 * <p>A range so narrow that nearly all ballots collide has no useful bound; P counts as at most
 * 0.99.
 */
public final class RecoveryBound {
  private static final Duration LATENCY = Duration.ofNanos(100_000);
  private static final Duration SYNC = Duration.ofNanos(500_000);
  private static final double MISS = 1e-9;
  private static final double MOST_COLLISIONS = 0.99;

  private final Pace pace;
  private final Duration clientRetry;
  private final int proposers;
  private final int hops;

  /**
   * @param clientRetry how long a client waits before it asks another proposer
   * @param hops how many messages follow upon each other in a ballot
   */
  public RecoveryBound(Pace pace, Duration clientRetry, int proposers, int hops) {
    this.pace = pace;
    this.clientRetry = clientRetry;
    this.proposers = proposers;
    this.hops = hops;
  }

  /**
   * The calm, and what is promised for it.
   *
   * @param core how many servers are up at least
   * @param more how much longer it takes for reasons of the protocol's own
   */
  public Recovery recovery(int core, Duration more) {
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(SYNC),
        duels().plus(pace.longestPatience().multipliedBy(2)).plus(clients()).plus(more),
        Duration.ZERO,
        core);
  }

  /** In each phase a sync, which waits for the one that is under way. */
  private Duration ballot() {
    return LATENCY.multipliedBy(hops).plus(SYNC.multipliedBy(4));
  }

  /** The probability that a ballot fails because another one is too near. */
  double collision(int doublings) {
    Duration drawn = pace.backOff().max().minus(pace.backOff().min());
    double range = drawn.multipliedBy(1L << doublings).toNanos();
    double share = Math.min(1, 2.0 * ballot().toNanos() / range);
    return Math.min(MOST_COLLISIONS, 1 - StrictMath.pow(1 - share, proposers - 1));
  }

  private Duration duels() {
    Duration sum = tryAfter(Pace.MOST_DOUBLINGS);
    double miss = 1;
    for (int refusals = 0; miss > MISS; refusals++) {
      int doublings = Math.min(refusals, Pace.MOST_DOUBLINGS);
      miss *= collision(doublings);
      sum = sum.plus(tryAfter(doublings));
    }
    return sum;
  }

  /** The longest back-off and a ballot. */
  private Duration tryAfter(int doublings) {
    return pace.backOff().max().multipliedBy(1L << doublings).plus(ballot());
  }

  private Duration clients() {
    return clientRetry.plus(LATENCY.multipliedBy(2)).multipliedBy(proposers + 1L);
  }
}
