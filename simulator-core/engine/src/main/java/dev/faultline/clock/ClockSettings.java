package dev.faultline.clock;

import dev.faultline.engine.Engine;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;

/**
 * The accuracy of the clocks in a run. Each node draws its own drift and offset.
 *
 * @param drift the maximum drift in either direction; at most 90%
 * @param offset the maximum initial error of a wall clock in either direction
 */
public record ClockSettings(Drift drift, Duration offset) {
  public static final ClockSettings TRUE = new ClockSettings(Drift.NONE, Duration.ZERO);

  public ClockSettings {
    if (drift.partsPerBillion() < 0 || drift.partsPerBillion() > 900_000_000L) {
      throw new IllegalArgumentException(
          "the maximum drift must be between 0% and 90%, got " + drift);
    }
    if (offset.isNegative()) {
      throw new IllegalArgumentException(
          "the maximum offset must not be negative, got " + Durations.format(offset));
    }
  }

  /** Creates the clock of a node, with a random drift and offset within these bounds. */
  public NodeClock clock(NodeId node, Engine engine, Choices choices) {
    NodeClock clock = new NodeClock(engine);
    if (!drift.equals(Drift.NONE)) {
      long bits = choices.bits(Decision.CLOCK, node.key(), 0, 0);
      clock.drift(new Drift(between(drift.partsPerBillion(), bits)));
    }
    if (!offset.isZero()) {
      clock.jump(between(offset.toNanos(), choices.bits(Decision.CLOCK, node.key(), 0, 1)));
    }
    return clock;
  }

  private static long between(long most, long bits) {
    return Math.unsignedMultiplyHigh(bits, 2 * most + 1) - most;
  }
}
