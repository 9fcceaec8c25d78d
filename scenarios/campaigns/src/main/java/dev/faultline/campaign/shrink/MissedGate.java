package dev.faultline.campaign.shrink;

import dev.faultline.check.Validation;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes the failure of a gate that judges a system under its load. One request that meets a
 * crash or the first election misses such a gate in any system, so no fix would make that pass.
 */
final class MissedGate {
  private static final Set<String> NO_OCCURRENCE = Set.of("<= 0", "< 1");

  private MissedGate() {}

  /** Returns whether a scenario generates its load, and has such a gate with this name. */
  static boolean is(String check, Scenario scenario) {
    return scenario.workload().isPresent()
        && scenario.drawsOperations()
        && scenario.checks().stream()
            .anyMatch(each ->
                each instanceof Check.Limit limit
                    && limit.threshold().name().equals(check)
                    && !countsAnomalies(limit.threshold()));
  }

  /** A few operations explain a lost write or a duplicate, as they do a violated invariant. */
  private static boolean countsAnomalies(Validation gate) {
    return gate instanceof ImpactThreshold.ExecutedTwice
        || gate instanceof ImpactThreshold.WritesLost
        || (gate instanceof MetricThreshold metric
            && metric.limits().stream()
                .map(MetricLimit::toString)
                .allMatch(NO_OCCURRENCE::contains));
  }

  /**
   * Returns a copy with the default history, which draws again any operations that it recorded from
   * its generator.
   */
  static Scenario withGenerator(Scenario scenario) {
    return scenario.edited(draft -> {
      draft.history = Optional.empty();
      if (scenario.recorded().filter(mark -> mark.generated().isEmpty()).isPresent()) {
        draft.operations = List.of();
        draft.recorded = Optional.empty();
      }
    });
  }
}
