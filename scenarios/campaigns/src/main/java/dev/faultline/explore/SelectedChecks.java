package dev.faultline.explore;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.explore.monitor.Monitors;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.ConvergenceValidation;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedDeployment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks of a scenario, divided by whether a search can evaluate them.
 *
 * @param models the consistency models, by the entry of the scenario that selects each
 * @param skipped the names of those that need times, or a whole run
 */
record SelectedChecks(
    List<Invariant> invariants, SequencedMap<Check, Validation> models, List<String> skipped) {
  static SelectedChecks of(Scenario scenario, PreparedRun run) {
    SequencedMap<Check, Validation> models = new LinkedHashMap<>();
    for (Check check : scenario.checks()) {
      model(check)
          .map(model ->
              ConsistencyCheckLookup.of(
                  GuardedDeployment.service(scenario.workload().orElseThrow(), run.deployment()),
                  model))
          .filter(validation ->
              !(validation instanceof FactObserver || validation instanceof ConvergenceValidation))
          .ifPresent(validation -> models.put(check, validation));
    }
    List<String> evaluated = models.values().stream().map(Validation::name).toList();
    return new SelectedChecks(
        run.invariants(),
        models,
        run.validations().stream()
            .map(Validation::name)
            .filter(name -> !evaluated.contains(name))
            .toList());
  }

  private static Optional<ConsistencyModel> model(Check check) {
    return switch (check) {
      case Check.Linearizable linearizable -> Optional.of(ConsistencyModel.LINEARIZABLE);
      case Check.Consistency(ConsistencyModel model) -> Optional.of(model);
      default -> Optional.empty();
    };
  }

  List<Class<?>> watched() {
    return invariants.stream().flatMap(invariant -> invariant.watches().stream()).toList();
  }

  List<Supplier<Monitor>> monitors(Deployment<?> system) {
    return Monitors.of(
        system,
        invariants.stream().map(Invariant::name).collect(Collectors.toSet()),
        List.copyOf(models.values()));
  }

  List<String> names() {
    return Stream.concat(
            invariants.stream().map(Invariant::name),
            models.values().stream().map(Validation::name))
        .toList();
  }

  /** Returns the entry of {@code checks} for a violation; none for an exception or a deadlock. */
  Optional<Check> entryFor(String violation) {
    return invariants.stream().anyMatch(invariant -> invariant.name().equals(violation))
        ? Optional.of(new Check.Rule(violation))
        : models.entrySet().stream()
            .filter(model -> model.getValue().name().equals(violation))
            .map(Map.Entry::getKey)
            .findFirst();
  }
}
