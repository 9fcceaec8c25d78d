package dev.faultline.scenario.file;

import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.OperationOutcomeThreshold;
import dev.faultline.metrics.Threshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.MeasureSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SloScopeSettings;
import dev.faultline.scenario.SloSectionValidator;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Durations;
import dev.faultline.values.MistypedAvailability;
import dev.faultline.values.Share;
import dev.faultline.workload.Pacing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects gates that could never be evaluated in their scenario, or whose limit is mistyped. */
final class SloGateValidator {
  /**
   * The maximum number of time windows into which a gate may divide a run. Each window costs a
   * histogram, and smaller windows would hold single operations.
   */
  private static final int MAX_WINDOWS = 10_000;

  private static final List<String> SUCCESSES =
      List.of(OperationClass.SUCCEEDED.key(), BusinessOutcome.COMPLETED.key());

  private static final List<String> LOAD_KEYS =
      List.of("clients", "rate", "arrivals", "think", "work", "keys", "mix");

  private SloGateValidator() {}

  /** Rejects the first gate that cannot be evaluated; {@code written} is each check's YAML. */
  static void refuse(
      Scenario scenario, List<Value> written, Optional<Service> service, Deployment<?> system) {
    for (int i = 0; i < written.size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(Validation gate)) {
        Value check = written.get(i);
        if (!scenario.isStored()) {
          refuseMistypedShare(gate, check);
        }
        if (gate instanceof OperationOutcomeThreshold outcomes && service.isPresent()) {
          refuseUnknownOutcomes(outcomes, check.get("outcomes").orElseThrow(), service.get());
        } else if (gate instanceof ErrorBudgetThreshold
            && SloSectionValidator.effective(scenario, system).availability().isEmpty()) {
          throw check.error("an error budget needs an objective; add slo: { availability: 99.9% }");
        } else if (gate instanceof WindowedThreshold scoped && scoped.window().isPresent()) {
          Value keys = check.get("latency").or(() -> check.get("availability")).orElseThrow();
          refuseWindow(
              scoped.window().get(), keys.get(SloScopeSettings.WINDOW).orElseThrow(), scenario);
        }
      }
    }
  }

  /** Rejects an override of a stored run's load, under which its gates would only seem to hold. */
  static void refuseOtherLoad(Scenario stored, Tree root) {
    if (!stored.thresholds().isEmpty() && !stored.drawsOperations()) {
      refuseOverride(root, "", List.of(Pacing.KEY));
      root.at(List.of("workload")).ifPresent(load -> refuseOverride(load, "workload.", LOAD_KEYS));
    }
  }

  private static void refuseOverride(Tree section, String prefix, List<String> keys) {
    if (!(section instanceof Tree.Mapping settings)) {
      return;
    }
    for (Tree.Entry setting : settings.entries()) {
      if (keys.contains(setting.key()) && Overrides.isOverride(setting)) {
        throw new InputException(
            setting.place(),
            "the gates would be judged under the recorded operations, which "
                + prefix
                + setting.key()
                + " does not change; set it in the original scenario");
      }
    }
  }

  private static void refuseMistypedShare(Validation gate, Value check) {
    if (WindowedThreshold.unscoped(gate) instanceof AvailabilityThreshold availability) {
      refuseMistyped(
          availability.atLeast(),
          check.get("availability").flatMap(keys -> keys.get("atLeast")).orElse(check));
    } else if (gate instanceof OperationOutcomeThreshold outcomes) {
      for (OperationOutcomeThreshold.Bound bound : outcomes.bounds()) {
        Threshold limit = bound.threshold();
        if (SUCCESSES.contains(bound.key())
            && limit.unit() == Threshold.Unit.SHARE
            && limit.admits(1)) {
          refuseMistyped(
              new Share(limit.limit()),
              check.get("outcomes").flatMap(keys -> keys.get(bound.key())).orElse(check));
        }
      }
    }
  }

  /** Rejects a lower limit on successes that was meant to be near 100%. */
  static void refuseMistyped(Share lowerLimit, Value written) {
    MistypedAvailability.ofLowerLimit(lowerLimit)
        .ifPresent(why -> {
          throw written.error(why);
        });
  }

  private static void refuseUnknownOutcomes(
      OperationOutcomeThreshold gate, Value keys, Service service) {
    List<String> possible =
        Stream.concat(
                Stream.of(OperationClass.values())
                    .filter(type -> type != OperationClass.REFUSED || service.refuses())
                    .map(OperationClass::key),
                service.businessOutcomes().stream().map(BusinessOutcome::key))
            .distinct()
            .toList();
    for (OperationOutcomeThreshold.Bound bound : gate.bounds()) {
      if (!possible.contains(bound.key())) {
        throw keys.get(bound.key())
            .orElseThrow()
            .error(
                "no operation of the service "
                    + service.name()
                    + " can have this outcome; expected one of "
                    + String.join(", ", possible));
      }
    }
  }

  /**
   * Rejects a gate's {@code window} if it is too short, or longer than the measured part of the
   * run. A stored run may have a longer window, because shrinking can truncate the run.
   */
  private static void refuseWindow(Duration window, Value value, Scenario scenario) {
    Duration measured =
        scenario
            .duration()
            .minus(scenario.measure().map(MeasureSection::from).orElse(Duration.ZERO));
    if (window.compareTo(measured) > 0 && !scenario.isStored()) {
      throw value.expected("at most the measured part of the run, " + Durations.format(measured));
    }
    Duration shortest = measured.dividedBy(MAX_WINDOWS);
    if (window.compareTo(shortest) < 0) {
      throw value.expected("at least " + Durations.format(shortest) + " in a run of this length");
    }
  }
}
