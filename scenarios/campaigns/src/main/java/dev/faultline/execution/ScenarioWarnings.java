package dev.faultline.execution;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleOverrides;
import dev.faultline.scenario.SettingWarnings;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.budget.ArrivalTimesPrecheck;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.ByzantineBudgetCheck;
import dev.faultline.scenario.budget.FaultBudgetPrecheck;
import dev.faultline.scenario.budget.RestartTimingPrecheck;
import dev.faultline.scenario.budget.TimeoutPrecheck;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.simulation.PlacedReplicaSets;
import dev.faultline.simulation.Retention;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds problems in a scenario that the user should be warned about before it runs. */
public final class ScenarioWarnings {
  private ScenarioWarnings() {}

  /**
   * Returns warnings about faults that may exceed the protocol's fault budget, and about settings
   * that cannot work with the scenario's network or duration.
   */
  public static List<String> of(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepare(protocols);
    if (scenario.schedule().isPresent()) {
      // The other warnings are about faults, times and load.
      return Stream.of(
              ScheduleOverrides.warning(scenario, protocols).stream(),
              consistencyWarnings(scenario, run, protocols).stream(),
              emptyRulesWarning(scenario, run, protocols).stream())
          .flatMap(all -> all)
          .toList();
    }
    String protocol = scenario.system().protocol();
    Function<List<NodeId>, Budgets> budgets =
        members -> budgets(scenario.system(), members, protocols);
    List<String> faults =
        isSafetyCounterexample(scenario)
            ? FaultBudgetPrecheck.excuses(run.settings(), protocol, budgets)
            : FaultBudgetPrecheck.warnings(
                run.settings(),
                protocol,
                budgets,
                PlacedReplicaSets.of(run.deployment(), run.settings()));
    List<String> network = TimeoutPrecheck.warnings(run.settings(), run.deployment());
    Optional<WorkloadSettings> drawn =
        scenario
            .workload()
            .filter(load -> scenario.drawsOperations() && scenario.found().isEmpty());
    Optional<String> arrivals =
        drawn.flatMap(load -> ArrivalTimesPrecheck.warning(load, scenario.duration()));
    Optional<String> resolution = drawn.flatMap(ArrivalTimesPrecheck::resolutionWarning);
    List<String> settings = SettingWarnings.of(scenario, run.settings(), protocols);
    List<String> restarts =
        scenario.isStored()
            ? List.of()
            : RestartTimingPrecheck.warnings(run.settings(), budgets.apply(run.settings().nodes()));

    return Stream.of(
            settings.stream(),
            consistencyWarnings(scenario, run, protocols).stream(),
            UnreportedMetricWarnings.of(scenario, run.deployment(), protocols).stream(),
            emptyRulesWarning(scenario, run, protocols).stream(),
            historyWarning(scenario, run).stream(),
            restarts.stream(),
            network.stream(),
            ByzantineBudgetCheck.warning(run.settings(), protocol, run.deployment()).stream(),
            arrivals.stream(),
            resolution.stream(),
            pacingWarning(scenario).stream(),
            replacedLoadWarnings(scenario, key -> !scenario.isStored()),
            faults.stream())
        .flatMap(all -> all)
        .toList();
  }

  private static List<String> consistencyWarnings(
      Scenario scenario, PreparedRun run, Protocols protocols) {
    return ConsistencyGuaranteeWarnings.of(scenario, run.deployment(), protocols)
        .map(ConsistencyGuaranteeWarnings::warnings)
        .orElse(List.of());
  }

  /** Warns of a protocol's name in {@code checks} that seems to select checks of the service. */
  private static Optional<String> emptyRulesWarning(
      Scenario scenario, PreparedRun run, Protocols protocols) {
    String protocol = scenario.system().protocol();
    if (scenario.isStored() || !scenario.checks().contains(new Check.Rules(protocol))) {
      return Optional.empty();
    }
    AvailableChecks available =
        AvailableChecks.of(protocol, run.deployment(), protocols.service(scenario));
    List<String> alike =
        available.ofService().stream().filter(name -> name.startsWith(protocol + "/")).toList();
    boolean namesOne = alike.stream().map(Check.Rule::new).anyMatch(scenario.checks()::contains);
    return alike.isEmpty() || namesOne || !available.rules().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "checks: '"
                + protocol
                + "' selects no check; list "
                + String.join(" and ", alike)
                + " by name, or leave out 'checks' to get all");
  }

  /** Returns warnings about overrides of the load that a stored scenario replays unchanged. */
  public static List<String> ofOverrides(Scenario scenario, List<String> overrides) {
    return replacedLoadWarnings(
            scenario,
            key ->
                scenario.isStored()
                    && scenario.schedule().isEmpty()
                    && overrides.stream()
                        .anyMatch(each -> each.startsWith(key) || each.startsWith("workload=")))
        .toList();
  }

  /**
   * Warns of settings of the load generator in a scenario that does not generate its operations.
   *
   * @param isSetByUser excludes the settings from which a stored scenario's operations came
   */
  private static Stream<String> replacedLoadWarnings(
      Scenario scenario, Predicate<String> isSetByUser) {
    return scenario.workload().filter(load -> !scenario.drawsOperations()).stream()
        .flatMap(load ->
            Stream.of(
                load.rate().map(set -> "workload.rate"),
                load.arrivals().map(set -> "workload.arrivals"),
                load.think().map(set -> "workload.think"),
                // For other scenarios, pacingWarning says so.
                scenario
                    .extensions()
                    .get(Pacing.class)
                    .filter(set -> scenario.isStored())
                    .map(set -> Pacing.KEY)))
        .flatMap(Optional::stream)
        .filter(isSetByUser)
        .map(key ->
            key
                + " does not change listed or recorded operations, which replace the generated load");
  }

  private static Optional<String> pacingWarning(Scenario scenario) {
    boolean hasClosedLoop =
        scenario.drawsOperations()
            && scenario.workload().filter(WorkloadSettings::isClosedLoop).isPresent();
    return scenario
        .extensions()
        .get(Pacing.class)
        .filter(any -> !hasClosedLoop && !scenario.isStored())
        .map(any ->
            "pacing has no effect: it needs a workload without 'rate', 'arrivals' and listed operations");
  }

  private static Optional<String> historyWarning(Scenario scenario, PreparedRun run) {
    if (scenario.isStored() || !scenario.history().equals(Optional.of(Retention.SUMMARY))) {
      return Optional.empty();
    }
    List<MetricCollector> collectors =
        MetricCollectorLookup.of(
            run.deployment(), scenario.extensions(), 0, scenario.duration().toNanos(), List.of());
    List<String> checks =
        run.validations().stream()
            .filter(check -> MetricCollectorLookup.needsHistory(check, collectors))
            .map(Validation::name)
            .distinct()
            .toList();
    return checks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "history: summary saves no memory, because these checks need every operation: "
                + String.join(", ", checks));
  }

  /**
   * Returns whether the scenario is the result of shrinking a safety violation. Such a violation is
   * a bug even if the faults make the system unavailable.
   */
  private static boolean isSafetyCounterexample(Scenario scenario) {
    return scenario
        .found()
        .map(Found::check)
        .filter(check -> check.contains("/") || ConsistencyModel.named(check).isPresent())
        .isPresent();
  }

  /** Returns the fault budgets with these members, or the initial ones if the protocol refuses. */
  private static Budgets budgets(SystemSection system, List<NodeId> members, Protocols protocols) {
    try {
      return Budgets.of(protocols.deploy(system.withServers(members, List.of())));
    } catch (IllegalArgumentException impossible) {
      return Budgets.of(protocols.deploy(system));
    }
  }
}
