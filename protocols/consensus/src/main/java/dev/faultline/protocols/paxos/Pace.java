package dev.faultline.protocols.paxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * How long proposers wait.
 *
 * @param patience for a quorum of answers, before the next ballot; at least {@link #LEAST}, and
 *     doubled after each ballot that ended so, up to {@link #MOST_DOUBLINGS} times
 * @param backOff after the first refusal, before the next ballot, drawn anew each time and doubled
 *     at each further one, up to {@link #MOST_DOUBLINGS} times; its ends are at least {@link
 *     #LEAST} apart
 */
public record Pace(Duration patience, DurationRange backOff) {
  /** Both phases fit into this on a calm network, with room to spare; see the recovery bound. */
  public static final Duration LEAST = Duration.ofMillis(5);

  /** How often waits double while one ballot after the other fails. */
  public static final int MOST_DOUBLINGS = 3;

  public Pace {
    require(patience, backOff);
  }

  /**
   * The same, or slower where each phase of a ballot takes so long. A ballot goes through unless
   * another one begins meanwhile, so that proposers back off for times that differ by more.
   */
  public Pace fitting(Duration phase) {
    Duration width = backOff.max().minus(backOff.min());
    return new Pace(
        Waits.fitting(patience, 2, phase),
        new DurationRange(backOff.min(), backOff.min().plus(Waits.fitting(width, 2, phase))));
  }

  /**
   * How long a proposer waits for a quorum. Where answers are late because servers have too much to
   * do, new ballots at the old pace would keep them so.
   *
   * @param silences how many ballots for the key have ended because no quorum answered in time
   */
  public Duration patienceAfter(int silences) {
    return doubled(patience, silences);
  }

  /**
   * A wait that was in vain so often: each time doubles it, up to {@link #MOST_DOUBLINGS} times.
   */
  public static Duration doubled(Duration wait, int times) {
    return wait.multipliedBy(1L << Math.min(times, MOST_DOUBLINGS));
  }

  /** The longest wait for a quorum. */
  public Duration longestPatience() {
    return patienceAfter(MOST_DOUBLINGS);
  }

  /**
   * Complains about waits that cannot work.
   *
   * @throws IllegalArgumentException when one is too short
   */
  public static void require(Duration patience, DurationRange backOff) {
    if (patience.compareTo(LEAST) < 0) {
      throw new IllegalArgumentException(
          "patience is at least "
              + Durations.format(LEAST)
              + ", so that a ballot has time to end, got "
              + Durations.format(patience));
    }
    if (backOff.max().minus(backOff.min()).compareTo(LEAST) < 0) {
      throw new IllegalArgumentException(
          "backOff is a range of at least "
              + Durations.format(LEAST)
              + " from end to end, so that one proposer gets through while others wait, got "
              + backOff);
    }
  }
}
