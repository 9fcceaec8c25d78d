package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.Pace;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * The time within which correct proposers decide, given a quorum and a fault-free network.
 *
 * <p><b>Duels.</b> In the worst case all <i>p</i> proposers want a decision about one key. A ballot
 * that takes <i>t</i> succeeds unless another one begins within <i>t</i> before it or after it.
 * Proposers that were refused wait for times drawn from a range of width <i>r</i>, which doubles
 * with each refusal up to {@link Pace#MOST_DOUBLINGS} times, so that after <i>d</i> doublings a
 * ballot fails with probability at most
 *
 * <pre>  P(d) = 1 - (1 - w)^(p - 1),  w = 2t / (r 2^d),</pre>
 *
 * and draws are fresh for each ballot, so that ballots fail one after the other with the product of
 * these. The bound allows as many as bring the product below 1e-9, each after the longest back-off,
 * and time for what the faults left behind: a ballot whose messages were lost and whose proposer
 * waits for the maximum timeout, first in one phase and then in the other, and one that is refused
 * because an acceptor knows a higher ballot, after the maximum back-off.
 *
 * <p><b>Clients.</b> A client may have to try every proposer in turn, and once more.
 *
 * <p>A range so narrow that nearly all ballots collide has no useful bound; P counts as at most
 * 0.99.
 */
public final class RecoveryBound {
  private static final Duration LATENCY = Duration.ofNanos(100_000);
  private static final Duration SYNC = Duration.ofNanos(500_000);
  private static final double FAILURE_PROBABILITY = 1e-9;
  private static final double MAX_COLLISION_PROBABILITY = 0.99;

  private final Pace pace;
  private final Duration clientRetry;
  private final int proposers;
  private final int hops;

  /**
   * @param clientRetry how long a client waits before it asks another proposer
   * @param hops the number of consecutive messages in a ballot
   */
  public RecoveryBound(Pace pace, Duration clientRetry, int proposers, int hops) {
    this.pace = pace;
    this.clientRetry = clientRetry;
    this.proposers = proposers;
    this.hops = hops;
  }

  /**
   * Returns the conditions of the recovery phase and the time bound that holds in it.
   *
   * @param core how many servers are up at least
   * @param more extra time that the calling protocol needs
   */
  public Recovery recovery(int core, Duration more) {
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(SYNC),
        contentionBound().plus(pace.longestPatience().multipliedBy(2)).plus(clients()).plus(more),
        Duration.ZERO,
        core);
  }

  /** Returns the duration of a ballot. Each phase has a sync that may wait for an earlier one. */
  private Duration ballot() {
    return LATENCY.multipliedBy(hops).plus(SYNC.multipliedBy(4));
  }

  /** Returns the probability that a ballot fails because it overlaps with another. */
  double collision(int doublings) {
    Duration drawn = pace.backOff().max().minus(pace.backOff().min());
    double range = drawn.multipliedBy(1L << doublings).toNanos();
    double share = Math.min(1, 2.0 * ballot().toNanos() / range);
    return Math.min(MAX_COLLISION_PROBABILITY, 1 - StrictMath.pow(1 - share, proposers - 1));
  }

  private Duration contentionBound() {
    Duration sum = attemptDuration(Pace.MOST_DOUBLINGS);
    double miss = 1;
    for (int refusals = 0; miss > FAILURE_PROBABILITY; refusals++) {
      int doublings = Math.min(refusals, Pace.MOST_DOUBLINGS);
      miss *= collision(doublings);
      sum = sum.plus(attemptDuration(doublings));
    }
    return sum;
  }

  /** Returns the time for the longest back-off plus one ballot. */
  private Duration attemptDuration(int doublings) {
    return pace.backOff().max().multipliedBy(1L << doublings).plus(ballot());
  }

  private Duration clients() {
    return clientRetry.plus(LATENCY.multipliedBy(2)).multipliedBy(proposers + 1L);
  }
}
