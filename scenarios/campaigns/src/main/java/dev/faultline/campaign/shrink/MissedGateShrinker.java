package dev.faultline.campaign.shrink;

import dev.faultline.campaign.Shape;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.scenario.Scenario;
import java.util.Optional;

/**
 * Shrinks a {@link MissedGate} by removing faults. The system, its load, the duration and the other
 * faults stay as stated. A role such as {@code leader} must not become a node: after any change
 * another node may lead, and the file would pass without a fix.
 */
record MissedGateShrinker(FailureToPreserve failure, ShrinkCandidateRunner runner) {
  ScenarioWithResult shrink(ScenarioWithResult failing) {
    // Without one fault, another may miss the gate for a different reason.
    Shape signature = Shape.of(failing.violation());
    runner.restrictRuns(run -> signature.isLike(Shape.of(run.violations().getFirst())));
    Scenario stated = failing.scenario().edited(draft -> draft.history = Optional.empty());
    ShrinkPass pass =
        mayNeedFaultsToPass(stated)
            ? (sample, same) -> sample
            : WorkloadShrinkPasses.faultRemoval();
    return WorkloadShrinkPasses.apply(pass, stated, failure, runner).orElse(failing);
  }

  /**
   * Only faults may raise a figure, such as repairs. Without them, no fix would reach its limit.
   */
  private boolean mayNeedFaultsToPass(Scenario scenario) {
    return scenario.thresholds().stream()
        .anyMatch(gate ->
            gate instanceof MetricThreshold figure
                && figure.name().equals(failure.check())
                && !figure.limits().stream().allMatch(MetricLimit::isUpper));
  }
}
