package dev.faultline.campaign.shrink;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.List;

/**
 * The smallest scenario that was found to fail in the same way.
 *
 * @param before how large the failure was when it was found
 * @param after how large it is now
 * @param scenario the minimal scenario, with its {@code found} section
 * @param result of its run
 * @param steps the required steps of the run; all other messages can be lost. Empty if it {@link
 *     #keepsLoad}
 * @param runs how many scenarios were run
 * @param end why shrinking stopped
 */
public record Minimal(
    Size before,
    Size after,
    Scenario scenario,
    RunResult result,
    List<Step> steps,
    long runs,
    End end) {
  public Minimal {
    steps = List.copyOf(steps);
  }

  /** Returns the first violation. */
  public Violation violation() {
    return result.violations().getFirst();
  }

  /** Returns whether the operations are still generated, so that no steps are listed. */
  public boolean keepsLoad() {
    return steps.isEmpty() && scenario.workload().isPresent() && scenario.drawsOperations();
  }

  /** Combines this result with that of a continued search, keeping the smaller scenario. */
  Minimal followedBy(Minimal next) {
    Minimal best = keepsLoad() || next.steps.size() <= steps.size() ? next : this;
    return new Minimal(
        before, best.after, best.scenario, best.result, best.steps, runs + next.runs, next.end);
  }

  /** Why the search ended. */
  public enum End {
    /** No smaller candidate that was tried fails. */
    SMALLEST,
    /** The run limit was reached. */
    OUT_OF_RUNS,
    /** The time limit was reached, or the search was interrupted. */
    OUT_OF_TIME
  }

  /** Returns whether the search was cut short, and so can be continued. */
  public boolean isCutShort() {
    return end != End.SMALLEST;
  }
}
