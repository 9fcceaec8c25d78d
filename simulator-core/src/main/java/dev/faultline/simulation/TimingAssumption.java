package dev.faultline.simulation;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What a system relies on to stay safe, as far as the network, the pace of nodes and the hands of
 * wall clocks are concerned. Crashes are no part of it: a system that relies on all of this may
 * still bear them.
 *
 * <p>In the budget of a whole system it is about every node, clients included. In that of a group
 * it is about the servers of the group, and about messages from and to them.
 *
 * @param delay within which every message arrives that is sent to a running node; one that is lost
 *     would come later than any bound. Empty for a system that bears any delay and any loss
 * @param connected is the network never partitioned?
 * @param pause the longest time for which a node stands still, be it frozen, slow, or waiting for
 *     its disk. Empty for a system that bears pauses of any length
 * @param steadyClocks do wall clocks never jump? They may be wrong from the start all the same
 */
@API(status = API.Status.STABLE)
public record TimingAssumption(
    Optional<Duration> delay, boolean connected, Optional<Duration> pause, boolean steadyClocks) {
  /** Any delay, loss, partition, pause and jump is tolerated. */
  public static final TimingAssumption NONE =
      new TimingAssumption(Optional.empty(), false, Optional.empty(), false);

  public TimingAssumption {
    delay.ifPresent(most -> Require.positive("the longest delay", most));
    pause.ifPresent(most -> Require.positive("the longest pause", most));
  }

  /** The same, and every message arrives within a time. */
  public TimingAssumption messagesWithin(Duration most) {
    return new TimingAssumption(Optional.of(most), connected, pause, steadyClocks);
  }

  /** The same, and the network is never partitioned. */
  public TimingAssumption withoutPartitions() {
    return new TimingAssumption(delay, true, pause, steadyClocks);
  }

  /** The same, and no node stands still for longer than this. */
  public TimingAssumption pausesWithin(Duration most) {
    return new TimingAssumption(delay, connected, Optional.of(most), steadyClocks);
  }

  /** The same, and no wall clock jumps. */
  public TimingAssumption withoutClockJumps() {
    return new TimingAssumption(delay, connected, pause, true);
  }

  /** What two systems rely on together. */
  public TimingAssumption and(TimingAssumption other) {
    return new TimingAssumption(
        shorter(delay, other.delay),
        connected || other.connected,
        shorter(pause, other.pause),
        steadyClocks || other.steadyClocks);
  }

  private static Optional<Duration> shorter(Optional<Duration> one, Optional<Duration> other) {
    return Stream.concat(one.stream(), other.stream()).min(Duration::compareTo);
  }
}
