package dev.faultline.scenario;

import dev.faultline.servicelevel.ServiceLevelObjective;
import java.util.Optional;

/**
 * Removes from a derived scenario the parts of {@code slo} that have no effect with its workload,
 * for which {@link SloSectionValidator} would reject its file.
 */
public final class SloSectionPruner {
  private SloSectionPruner() {}

  /** Returns the scenario without an SLO that has no clients, or a limit that none can exceed. */
  public static Scenario prune(Scenario scenario) {
    ServiceLevelObjective slo = scenario.extensions().get(ServiceLevelObjective.class).orElse(null);
    if (slo == null
        || scenario
            .workload()
            .filter(load -> !SloSectionValidator.exceeds(slo, load.timeout()))
            .isPresent()) {
      return scenario;
    }
    ServiceLevelObjective rest =
        new ServiceLevelObjective(slo.availability(), slo.window(), Optional.empty());
    return scenario.edited(draft ->
        draft.extensions =
            scenario.workload().isEmpty() || rest.equals(ServiceLevelObjective.DEFAULT)
                ? draft.extensions.without(ServiceLevelObjective.class)
                : draft.extensions.with(rest));
  }
}
