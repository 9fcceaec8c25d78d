package dev.faultline.campaign.shrink;

import dev.faultline.campaign.FailureSignature;
import dev.faultline.metrics.CountThreshold;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * Shrinks a {@link MissedGate} by removing faults. The system, its load, the duration and the other
 * faults stay as stated. A role such as {@code leader} must not become a node: after any change
 * another node may lead, and the file would pass without a fix.
 */
record MissedGateShrinker(FailureToPreserve failure, ShrinkCandidateRunner runner) {
  ScenarioWithResult shrink(ScenarioWithResult failing) {
    // Without one fault, another may miss the gate for a different reason.
    FailureSignature signature = FailureSignature.of(failing.violation());
    runner.restrictRuns(run -> signature.isLike(FailureSignature.of(run.violations().getFirst())));
    Scenario stated = failing.scenario().edited(draft -> draft.history = Optional.empty());
    return WorkloadShrinkPasses.apply(
            (sample, same) -> withFewerFaults(sample), stated, failure, runner)
        .orElse(failing);
  }

  /**
   * If a lower limit is missed without any fault too, only faults may raise its figure, as they do
   * repairs. No fix would then make the file pass without them.
   */
  private ScenarioWithResult withFewerFaults(ScenarioWithResult sample) {
    Scenario calm = sample.scenario().edited(draft -> draft.faults = List.of());
    return isLowerLimit(calm) && runner.attempt(calm).isPresent()
        ? sample
        : WorkloadShrinkPasses.faultRemoval().shrink(sample, runner);
  }

  private boolean isLowerLimit(Scenario scenario) {
    return scenario.thresholds().stream()
        .filter(gate -> gate.name().equals(failure.check()))
        .anyMatch(gate ->
            switch (gate) {
              case MetricThreshold figure ->
                  !figure.limits().stream().allMatch(MetricLimit::isUpper);
              case CountThreshold count -> count.isLowerLimit();
              default -> false;
            });
  }
}
