package dev.faultline.history;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * How a number changed in the course of a run, summed over the nodes that were up.
 *
 * @param name what was counted: {@code inDoubt}
 * @param changes in order; several of one moment are kept, and before the first there was nothing
 * @param comparedAs the heading of its column where systems are compared, if it has one
 */
@API(status = API.Status.STABLE)
public record LevelCurve(String name, List<Change> changes, Optional<String> comparedAs) {
  /**
   * From a moment on there were so many.
   *
   * @param time virtual nanoseconds
   */
  public record Change(long time, long value) {}

  public LevelCurve {
    changes = List.copyOf(changes);
  }

  /** One by which systems are not compared. */
  public LevelCurve(String name, List<Change> changes) {
    this(name, changes, Optional.empty());
  }

  /**
   * How long all that was counted lasted until a moment, taken together: twice as long for two.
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
