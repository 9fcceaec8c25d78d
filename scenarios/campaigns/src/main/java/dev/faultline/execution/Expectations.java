package dev.faultline.execution;

import dev.faultline.check.Violation;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.Optional;
import java.util.Set;

/** Compares a result with what its scenario expects. */
public final class Expectations {
  private static final Set<String> NEVER_EXCUSED =
      Set.of(
          Violation.EXCEPTION,
          Violation.DETERMINISM,
          ImpactThreshold.WritesLost.NAME,
          ImpactThreshold.ExecutedTwice.NAME);

  private Expectations() {}

  /** Returns whether the run ended as expected, and has no {@link #unexcused} violation. */
  public static boolean areMet(Scenario scenario, RunResult result) {
    return scenario.expect().metBy(result) && unexcused(scenario, result).isEmpty();
  }

  /**
   * Returns a bug in a run that is only expected to miss a service level. An expected invariant
   * excuses the other checks, because one bug often violates several.
   */
  public static Optional<Violation> unexcused(Scenario scenario, RunResult result) {
    boolean expectsMiss = CheckSelection.expectsMissedServiceLevel(scenario);
    return result.violations().stream()
        .filter(violation ->
            expectsMiss
                && (DiagnosticRelevance.isSafetyCheck(violation.check(), scenario)
                    || NEVER_EXCUSED.contains(violation.check())))
        .findFirst();
  }
}
