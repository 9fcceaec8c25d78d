package dev.faultline.protocols.paxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * The timeout and back-off of a Paxos proposer. Each doubles with every occurrence, up to {@link
 * #MOST_DOUBLINGS} times.
 *
 * @param timeout the timeout for a quorum of responses; at least {@link #LEAST}
 * @param backOff the range of the random delay after a refusal; at least {@link #LEAST} wide
 */
public record ProposerBackoff(Duration timeout, DurationRange backOff) {
  /**
   * The minimum timeout, and the minimum width of the back-off range. Without faults, both Paxos
   * phases take much less.
   */
  public static final Duration LEAST = Duration.ofMillis(5);

  /** The maximum number of times that a wait doubles after consecutive failed ballots. */
  public static final int MOST_DOUBLINGS = 3;

  public ProposerBackoff {
    require(timeout, backOff);
  }

  /**
   * Returns a copy whose timeout and back-off range suit Paxos phases of this duration. The range
   * must be wider than a whole ballot, or competing ballots would keep overlapping.
   */
  public ProposerBackoff fitting(Duration phase) {
    Duration width = backOff.max().minus(backOff.min());
    return new ProposerBackoff(
        Waits.fitting(timeout, 2, phase),
        new DurationRange(backOff.min(), backOff.min().plus(Waits.fitting(width, 2, phase))));
  }

  /**
   * Returns the timeout for a quorum. It backs off exponentially, because retries at a fixed rate
   * would keep overloaded servers overloaded.
   *
   * @param silences how many ballots for the key have timed out
   */
  public Duration timeoutAfter(int silences) {
    return doubled(timeout, silences);
  }

  /** Doubles a wait the given number of times, but at most {@link #MOST_DOUBLINGS} times. */
  public static Duration doubled(Duration wait, int times) {
    return wait.multipliedBy(1L << Math.min(times, MOST_DOUBLINGS));
  }

  public Duration longestTimeout() {
    return timeoutAfter(MOST_DOUBLINGS);
  }

  /**
   * Validates a timeout and a back-off range.
   *
   * @throws IllegalArgumentException when one is too short
   */
  public static void require(Duration timeout, DurationRange backOff) {
    if (timeout.compareTo(LEAST) < 0) {
      throw new IllegalArgumentException(
          "timeout must be at least "
              + Durations.format(LEAST)
              + ", so that a ballot can complete, got "
              + Durations.format(timeout));
    }
    if (backOff.max().minus(backOff.min()).compareTo(LEAST) < 0) {
      throw new IllegalArgumentException(
          "backOff must span at least "
              + Durations.format(LEAST)
              + ", so that competing proposers do not livelock, got "
              + backOff);
    }
  }
}
