package dev.faultline.campaign.shrink;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.List;

/**
 * The result of shrinking: the smallest scenario that was found to fail in the same way as the
 * original.
 *
 * @param before how large the failure was when it was found
 * @param after how large it is now
 * @param scenario the minimal scenario, with its {@code found} section
 * @param result the result of running the minimal scenario
 * @param steps the steps that the violation requires; all other messages can be lost. Empty if the
 *     scenario {@link #keepsLoad}
 * @param runs how many scenarios were run
 * @param end why shrinking stopped
 */
public record ShrinkResult(
    Size before,
    Size after,
    Scenario scenario,
    RunResult result,
    List<Step> steps,
    long runs,
    End end) {
  public ShrinkResult {
    steps = List.copyOf(steps);
  }

  public Violation violation() {
    return result.violations().getFirst();
  }

  /** Returns whether the scenario keeps a whole workload, and so has no list of steps. */
  public boolean keepsLoad() {
    return steps.isEmpty()
        && scenario.workload().isPresent()
        && (scenario.drawsOperations() || hasOnlyFewerFaults());
  }

  /**
   * Returns whether only faults could be removed, because the check is a gate on the whole load.
   */
  public boolean hasOnlyFewerFaults() {
    return steps.isEmpty() && MissedGate.in(scenario, result);
  }

  /** Combines this result with that of shrinking it further: the smaller scenario, all runs. */
  ShrinkResult followedBy(ShrinkResult next) {
    ShrinkResult best = keepsLoad() || next.steps.size() <= steps.size() ? next : this;
    return new ShrinkResult(
        before, best.after, best.scenario, best.result, best.steps, runs + next.runs, next.end);
  }

  /** Why the search ended. */
  public enum End {
    /** None of the smaller scenarios that were tried reproduces the failure. */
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
