package dev.faultline.simulation;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The synchrony assumptions that a system needs for safety: about the network, node pauses and wall
 * clocks. Crashes are separate; a system that assumes all of this may still tolerate them.
 *
 * <p>In the budget of a whole system it is about every node, clients included. In that of a group
 * it is about the servers of the group, and about messages from and to them.
 *
 * @param delay the bound on the delay of every message to a running node; a lost message exceeds
 *     any bound. Empty for a system that tolerates any delay and any loss
 * @param connected whether the network is assumed never to partition
 * @param pause the longest time for which a node may pause, whether frozen, slow or waiting for its
 *     disk. Empty for a system that tolerates pauses of any length
 * @param steadyClocks whether wall clocks are assumed never to jump; they may still be offset
 */
@API(status = API.Status.STABLE)
public record TimingAssumption(
    Optional<Duration> delay, boolean connected, Optional<Duration> pause, boolean steadyClocks) {
  /** No timing assumption: any delay, loss, partition, pause and clock jump is tolerated. */
  public static final TimingAssumption NONE =
      new TimingAssumption(Optional.empty(), false, Optional.empty(), false);

  public TimingAssumption {
    delay.ifPresent(most -> Require.positive("the longest delay", most));
    pause.ifPresent(most -> Require.positive("the longest pause", most));
  }

  /** Returns a copy that also assumes that every message arrives within this time. */
  public TimingAssumption messagesWithin(Duration most) {
    return new TimingAssumption(Optional.of(most), connected, pause, steadyClocks);
  }

  /** Returns a copy that also assumes that the network is never partitioned. */
  public TimingAssumption withoutPartitions() {
    return new TimingAssumption(delay, true, pause, steadyClocks);
  }

  /** Returns a copy that also assumes that no node pauses for longer than this. */
  public TimingAssumption pausesWithin(Duration most) {
    return new TimingAssumption(delay, connected, Optional.of(most), steadyClocks);
  }

  /** Returns a copy that also assumes that no wall clock jumps. */
  public TimingAssumption withoutClockJumps() {
    return new TimingAssumption(delay, connected, pause, true);
  }

  /** Returns the combined assumptions of two systems: the stricter of each. */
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
