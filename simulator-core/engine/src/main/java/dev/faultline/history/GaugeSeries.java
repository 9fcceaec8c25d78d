package dev.faultline.history;

import java.util.List;
import java.util.Optional;

/**
 * The time series of a gauge, summed over the nodes that were up.
 *
 * @param name what was counted: {@code inDoubt}
 * @param changes in time order, including several at one instant; the value is 0 before the first
 * @param comparedAs the heading of its column where systems are compared, if it has one
 */
public record GaugeSeries(String name, List<Change> changes, Optional<String> comparedAs) {
  /**
   * The value of the gauge from a given time on.
   *
   * @param time virtual nanoseconds
   */
  public record Change(long time, long value) {}

  public GaugeSeries {
    changes = List.copyOf(changes);
  }

  /** Creates a time series that is not shown when systems are compared. */
  public GaugeSeries(String name, List<Change> changes) {
    this(name, changes, Optional.empty());
  }

  /**
   * Returns the integral of the gauge over time up to {@code until}.
   *
   * @param until virtual nanoseconds
   */
  public double lasted(long until) {
    double lasted = 0;
    for (int i = 0; i < changes.size() && changes.get(i).time() < until; i++) {
      long next = i + 1 < changes.size() ? changes.get(i + 1).time() : until;
      lasted += (double) changes.get(i).value() * (Math.min(next, until) - changes.get(i).time());
    }
    return lasted;
  }
}
