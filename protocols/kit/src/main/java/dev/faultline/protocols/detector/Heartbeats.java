package dev.faultline.protocols.detector;

import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import java.time.Duration;

/**
 * How often servers say that they are up, and how soon one is taken for dead.
 *
 * @param interval between two heartbeats; above 0
 * @param silence after which a server is taken for dead; longer than the interval
 */
public record Heartbeats(Duration interval, Duration silence) {
  private static final Drift MOST_DRIFT = Drift.parse("4%");

  public Heartbeats {
    if (!interval.isPositive() || silence.compareTo(interval) <= 0) {
      throw new IllegalArgumentException(
          "a server is silent for longer than a heartbeat takes to come, got "
              + Durations.format(silence)
              + " and a heartbeat each "
              + Durations.format(interval));
    }
  }

  /**
   * The longest delay of messages, and the longest pause of servers, under which nobody who is up
   * is ever taken for dead. A heartbeat may be late by both, and whoever waits for it may stand
   * still at the end: that takes three parts of what the silence leaves. The fourth is for clocks.
   */
  public Duration bound() {
    return silence.minus(interval).dividedBy(4);
  }

  /**
   * For how long a server stays silent that comes back: until all others have taken it for dead,
   * and everything has arrived that was sent before they did.
   */
  Duration absence() {
    return silence.multipliedBy(2);
  }

  /** What has to hold for the detector to be right. */
  public TimingAssumption timing() {
    return TimingAssumption.NONE.messagesWithin(bound()).withoutPartitions().pausesWithin(bound());
  }

  /** What has to hold of clocks. */
  public ClockAssumption clocks() {
    return new ClockAssumption.Rates(MOST_DRIFT);
  }
}
