package dev.faultline.scenario;

import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Durations;
import dev.faultline.values.MistypedAvailability;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;

/** Rejects an {@code slo} section that could have no effect in its scenario. */
public final class SloSectionValidator {
  public static final String KEY = "slo";

  private SloSectionValidator() {}

  /** Returns the objective that a scenario's runs are judged by. */
  public static ServiceLevelObjective effective(Scenario scenario, Deployment<?> system) {
    return ServiceLevelObjective.of(
        scenario.extensions(), system.capability(ServiceLevelObjective.Provider.class));
  }

  /** Must precede the reading of the section, which would only say that it expects a duration. */
  public static void refusePercentiles(Value section) {
    section
        .get("latency")
        .filter(latency -> latency.tree() instanceof Mapping)
        .ifPresent(latency -> {
          throw latency.error(
              "expected one duration, above which a success is slow; a limit on a percentile"
                  + " belongs in checks: [{ latency: { p99: \"< 300ms\" } }]");
        });
  }

  public static void refuse(Scenario scenario, Deployment<?> system, Value section) {
    scenario
        .extensions()
        .get(ServiceLevelObjective.class)
        .flatMap(ServiceLevelObjective::availability)
        .flatMap(MistypedAvailability::ofObjective)
        .ifPresent(why -> {
          throw section.refusal("availability: " + why);
        });
    ServiceLevelObjective slo = effective(scenario, system);
    if (slo.availability().isEmpty() && slo.window().isPresent()) {
      throw section.refusal("window: an error budget also needs an availability, such as 99.9%");
    }
    if (slo.equals(ServiceLevelObjective.DEFAULT)) {
      throw section.error("expected 'availability', such as 99.9%, or 'latency', such as 300ms");
    }
    Duration timeout =
        scenario
            .workload()
            .map(WorkloadSettings::timeout)
            .orElseThrow(() ->
                section.error("an SLO is about clients, so it needs a workload or operations"));
    if (exceeds(slo, timeout)) {
      throw section.refusal(
          "latency: must be below workload.timeout, "
              + Durations.format(timeout)
              + ", or no success can be slow");
    }
  }

  /** Returns whether clients time out before a success could be slow. */
  static boolean exceeds(ServiceLevelObjective slo, Duration timeout) {
    return slo.latency().filter(limit -> limit.compareTo(timeout) >= 0).isPresent();
  }
}
