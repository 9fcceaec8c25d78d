package dev.faultline.protocols.paxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * The timeout and back-off of proposers.
 *
 * @param patience the timeout for a quorum of responses; at least {@link #LEAST}, and doubled each
 *     time it expires, up to {@link #MOST_DOUBLINGS} times
 * @param backOff after the first refusal, before the next ballot, randomized each time and doubled
 *     at each further one, up to {@link #MOST_DOUBLINGS} times; its ends are at least {@link
 *     #LEAST} apart
 */
public record Pace(Duration patience, DurationRange backOff) {
  /**
   * The lower limit for a proposer's timeout and for the width of its back-off range. Both Paxos
   * phases fit well within it on a fault-free network.
   */
  public static final Duration LEAST = Duration.ofMillis(5);

  /** The maximum number of times that a wait doubles after consecutive failed ballots. */
  public static final int MOST_DOUBLINGS = 3;

  public Pace {
    require(patience, backOff);
  }

  /**
   * Returns a copy whose timeout and back-off range are long enough for Paxos phases of this
   * duration. A ballot succeeds unless another starts meanwhile, so the back-off range must be
   * wider than a ballot takes.
   */
  public Pace fitting(Duration phase) {
    Duration width = backOff.max().minus(backOff.min());
    return new Pace(
        Waits.fitting(patience, 2, phase),
        new DurationRange(backOff.min(), backOff.min().plus(Waits.fitting(width, 2, phase))));
  }

  /**
   * Returns the timeout for a quorum. It backs off exponentially, because retries at a fixed rate
   * would keep overloaded servers overloaded.
   *
   * @param silences how many ballots for the key have timed out
   */
  public Duration patienceAfter(int silences) {
    return doubled(patience, silences);
  }

  /** Doubles a wait the given number of times, but at most {@link #MOST_DOUBLINGS} times. */
  public static Duration doubled(Duration wait, int times) {
    return wait.multipliedBy(1L << Math.min(times, MOST_DOUBLINGS));
  }

  /** Returns the maximum timeout for a quorum. */
  public Duration longestPatience() {
    return patienceAfter(MOST_DOUBLINGS);
  }

  /**
   * Validates a timeout and a back-off range.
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
