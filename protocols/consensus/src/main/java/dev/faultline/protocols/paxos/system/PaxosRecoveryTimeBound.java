package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.ProposerBackoff;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * Computes the time within which Paxos must decide once a quorum is up and faults have ended.
 *
 * <p><b>Dueling proposers.</b> In the worst case all <i>p</i> proposers compete for one key. A
 * ballot that takes <i>t</i> succeeds unless another starts within <i>t</i> of it. A refused
 * proposer backs off for a random time from a range of width <i>r</i>, which doubles up to {@link
 * ProposerBackoff#MOST_DOUBLINGS} times. After <i>d</i> doublings a ballot fails with probability
 * at most
 *
 * <pre>  P(d) = 1 - (1 - w)^(p - 1),  w = 2t / (r 2^d).</pre>
 *
 * Ballots are independent. The bound allows as many as bring the product of these probabilities
 * below 1e-9, each after the longest back-off. P is capped at 0.99, because a very narrow range has
 * no useful bound. For the effects of earlier faults it adds the maximum timeout in each of the two
 * phases, and one refused ballot with the maximum back-off.
 *
 * <p><b>Clients.</b> A client may have to try every proposer, and one of them twice.
 */
public final class PaxosRecoveryTimeBound {
  private static final Duration LATENCY = Duration.ofNanos(100_000);
  private static final Duration SYNC = Duration.ofNanos(500_000);
  private static final double FAILURE_PROBABILITY = 1e-9;
  private static final double MAX_COLLISION_PROBABILITY = 0.99;

  private final ProposerBackoff pace;
  private final Duration clientRetry;
  private final int proposers;
  private final int hops;

  /**
   * @param hops the number of consecutive messages in a ballot
   */
  public PaxosRecoveryTimeBound(
      ProposerBackoff pace, Duration clientRetry, int proposers, int hops) {
    this.pace = pace;
    this.clientRetry = clientRetry;
    this.proposers = proposers;
    this.hops = hops;
  }

  /**
   * Returns the network and disk latencies of the recovery phase, and its time bound.
   *
   * @param core the minimum number of servers that are up
   * @param more extra time that the calling protocol needs
   */
  public Recovery recovery(int core, Duration more) {
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(SYNC),
        contentionBound().plus(pace.longestTimeout().multipliedBy(2)).plus(clients()).plus(more),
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
    Duration sum = attemptDuration(ProposerBackoff.MOST_DOUBLINGS);
    double miss = 1;
    for (int refusals = 0; miss > FAILURE_PROBABILITY; refusals++) {
      int doublings = Math.min(refusals, ProposerBackoff.MOST_DOUBLINGS);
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
