package dev.faultline.comparison;

import dev.faultline.execution.UnreportedMetricWarnings;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the checks of a comparison's first scenario to a variant whose protocol rejects some of
 * them, so that both verdicts answer the same question.
 *
 * @param scenario the variant, with its default checks and those that it can evaluate
 * @param dropped the names of the checks that it cannot evaluate
 */
record BaselineCheckInheritor(Scenario scenario, List<String> dropped) {
  static BaselineCheckInheritor of(List<Check> checks, Scenario variant, Protocols protocols) {
    Deployment<?> system = protocols.deploy(variant.system());
    List<String> invariants =
        AvailableChecks.of(variant.system().protocol(), system, protocols.service(variant)).rules();
    List<Check> kept = new ArrayList<>();
    List<String> dropped = new ArrayList<>();
    for (Check check : checks) {
      // The defaults include all invariants of the variant's own protocol.
      boolean isDefault =
          variant.checks().contains(check)
              || check instanceof Check.Rules
              || (check instanceof Check.Rule(String name) && invariants.contains(name));
      if (isDefault) {
        continue;
      }
      if (isValid(check, variant, protocols)
          && UnreportedMetricWarnings.of(adding(List.of(check), variant), system, protocols)
              .isEmpty()) {
        kept.add(check);
      } else {
        dropped.add(check.name());
      }
    }
    return new BaselineCheckInheritor(adding(kept, variant), dropped.stream().distinct().toList());
  }

  private static boolean isValid(Check check, Scenario variant, Protocols protocols) {
    // The loader lets a stored scenario have gates on figures that it does not measure.
    Scenario unstored =
        variant.edited(draft -> {
          draft.recorded = Optional.empty();
          draft.found = Optional.empty();
        });
    ScenarioValidator validator = new ScenarioValidator(protocols);
    return Stream.of(variant, unstored)
        .distinct()
        .allMatch(base ->
            validator.problem(adding(List.of(check), base)).equals(validator.problem(base)));
  }

  private static Scenario adding(List<Check> checks, Scenario scenario) {
    return scenario.edited(draft ->
        draft.checks = Stream.concat(scenario.checks().stream(), checks.stream()).toList());
  }
}
