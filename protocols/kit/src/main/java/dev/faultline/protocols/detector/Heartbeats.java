package dev.faultline.protocols.detector;

import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * The settings of a {@link FailureDetector}.
 *
 * @param interval the time between two heartbeats; above 0
 * @param silence the timeout after which a server is suspected; longer than the interval
 */
public record Heartbeats(Duration interval, Duration silence) {
  private static final Drift MAX_DRIFT = Drift.parse("4%");

  public Heartbeats {
    if (!interval.isPositive() || silence.compareTo(interval) <= 0) {
      throw new IllegalArgumentException(
          "the failure timeout must be longer than the heartbeat interval, got "
              + Durations.format(silence)
              + " and "
              + Durations.format(interval));
    }
  }

  /**
   * Returns the longest message delay, and the longest pause, that cause no false suspicion. The
   * slack between interval and timeout is split in four: for the message delay, a pause of the
   * sender, a pause of the receiver, and clock drift.
   */
  public Duration bound() {
    return silence.minus(interval).dividedBy(4);
  }

  /**
   * Returns how long a restarted server stays silent: until all peers suspect it, and all messages
   * that they sent to it before then have arrived.
   */
  Duration absence() {
    return silence.multipliedBy(2);
  }

  /** Returns the timing assumption under which the detector is perfect. */
  public TimingAssumption timing() {
    return TimingAssumption.NONE.messagesWithin(bound()).withoutPartitions().pausesWithin(bound());
  }

  /** Returns the clock assumption under which the detector is perfect. */
  public ClockAssumption clocks() {
    return new ClockAssumption.Rates(MAX_DRIFT);
  }
}
