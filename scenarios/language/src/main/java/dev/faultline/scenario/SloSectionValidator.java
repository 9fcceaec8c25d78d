package dev.faultline.scenario;

import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Durations;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.math.BigDecimal;
import java.time.Duration;

/** Rejects an {@code slo} section that could have no effect in its scenario. */
final class SloSectionValidator {
  static final String KEY = "slo";

  private static final Share MIN_AVAILABILITY = new Share(0.1);

  private SloSectionValidator() {}

  /** Returns the objective that a scenario's runs are judged by. */
  static ServiceLevelObjective effective(Scenario scenario, Deployment<?> system) {
    return ServiceLevelObjective.of(
        scenario.extensions(), system.capability(ServiceLevelObjective.Provider.class));
  }

  /** Must precede the reading of the section, which would only say that it expects a duration. */
  static void refusePercentiles(Value section) {
    section
        .get("latency")
        .filter(latency -> latency.tree() instanceof Mapping)
        .ifPresent(latency -> {
          throw latency.error(
              "expected one duration, above which a success is slow; a limit on a percentile"
                  + " belongs in checks: [{ latency: { p99: \"< 300ms\" } }]");
        });
  }

  static void refuse(Scenario scenario, Deployment<?> system, Value section) {
    scenario
        .extensions()
        .get(ServiceLevelObjective.class)
        .flatMap(ServiceLevelObjective::availability)
        .filter(stated -> stated.value() < MIN_AVAILABILITY.value())
        .ifPresent(stated -> {
          throw section.refusal(
              "availability: must be at least "
                  + MIN_AVAILABILITY
                  + ", got "
                  + stated
                  + "; did you mean "
                  + likelyMeaning(stated)
                  + "?");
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

  /** Nines have a misplaced decimal point; any other small share is the error budget. */
  private static Share likelyMeaning(Share stated) {
    BigDecimal value = BigDecimal.valueOf(stated.value());
    BigDecimal shifted = new BigDecimal("0." + value.unscaledValue());
    return new Share(
        (shifted.doubleValue() >= 0.9 ? shifted : BigDecimal.ONE.subtract(value)).doubleValue());
  }
}
