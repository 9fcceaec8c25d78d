package dev.faultline.campaign.shrink;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.OperationOutcomeThreshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;

/**
 * Recognizes the gates that judge a system under its load. One request that meets a crash or the
 * first election misses such a gate in any system, so no fix would make that scenario pass.
 */
final class ServiceLevelGates {
  private ServiceLevelGates() {}

  /** Returns whether a scenario generates its load, and has such a gate with this name. */
  static boolean include(String check, Scenario scenario) {
    return scenario.workload().isPresent()
        && scenario.drawsOperations()
        && scenario.checks().stream()
            .anyMatch(each ->
                each instanceof Check.Limit limit
                    && limit.threshold().name().equals(check)
                    && isOnServiceLevel(limit.threshold()));
  }

  private static boolean isOnServiceLevel(Validation gate) {
    return gate instanceof AvailabilityThreshold
        || gate instanceof LatencyThreshold
        || gate instanceof WindowedThreshold
        || gate instanceof OperationOutcomeThreshold
        || gate instanceof ErrorBudgetThreshold
        || gate instanceof ImpactThreshold.TimeToDetect
        || gate instanceof ImpactThreshold.TimeToRecover
        || gate instanceof ImpactThreshold.RequestsLost;
  }
}
