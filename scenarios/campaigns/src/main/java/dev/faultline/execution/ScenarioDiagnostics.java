package dev.faultline.execution;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleOverrides;
import dev.faultline.scenario.SettingDiagnostics;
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

/** Finds the diagnostics that are known before a scenario runs. */
public final class ScenarioDiagnostics {
  private ScenarioDiagnostics() {}

  /**
   * Returns all of them, with the scenario's policy.
   *
   * @param ofInput those that only the command knows: of the loader, and of its options
   */
  public static Diagnostics of(Scenario scenario, Protocols protocols, List<Diagnostic> ofInput) {
    return redacted(
        scenario,
        protocols,
        Stream.concat(ofInput.stream(), of(scenario, protocols).stream()).toList());
  }

  /** Applies the scenario's policy, and hides its secrets, which a setting's value may be. */
  public static Diagnostics redacted(
      Scenario scenario, Protocols protocols, List<Diagnostic> found) {
    return new Diagnostics(
        Diagnostics.redacted(found, protocols.secrets()::redacted),
        DiagnosticPolicy.in(scenario.extensions()));
  }

  /** Returns those that follow from the scenario alone. */
  public static List<Diagnostic> of(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepare(protocols);
    // With a schedule, faults, times and load play no part.
    Stream<Stream<Diagnostic>> all =
        scenario.schedule().isPresent()
            ? Stream.of(
                ScheduleOverrides.warning(scenario, protocols).stream()
                    .map(CommonDiagnostics.INPUT_IGNORED::of),
                ofChecks(scenario, run, protocols))
            : Stream.of(
                SettingDiagnostics.of(scenario, run, protocols).stream(),
                ofChecks(scenario, run, protocols),
                Stream.concat(
                        UnreportedMetricWarnings.of(scenario, run.deployment(), protocols).stream(),
                        historyWarning(scenario, run).stream())
                    .map(CommonDiagnostics.CHECK_NO_EFFECT::of),
                TimeoutPrecheck.of(run.settings(), run.deployment()).stream(),
                ofLoad(scenario),
                ofFaults(scenario, run, protocols));
    return all.flatMap(each -> each).toList();
  }

  private static Stream<Diagnostic> ofChecks(
      Scenario scenario, PreparedRun run, Protocols protocols) {
    return Stream.concat(
        ConsistencyGuaranteeWarnings.of(scenario, run.deployment(), protocols).stream()
            .flatMap(guarantees -> guarantees.diagnostics().stream()),
        emptyRulesWarning(scenario, run, protocols).stream()
            .map(CommonDiagnostics.CHECK_NO_EFFECT::of));
  }

  private static Stream<Diagnostic> ofLoad(Scenario scenario) {
    Optional<WorkloadSettings> drawn =
        scenario
            .workload()
            .filter(load -> scenario.drawsOperations() && scenario.found().isEmpty());
    return Stream.of(
            drawn
                .flatMap(load -> ArrivalTimesPrecheck.warning(load, scenario.duration()))
                .map(CommonDiagnostics.LOAD_NO_EFFECT::of)
                .stream(),
            drawn
                .flatMap(ArrivalTimesPrecheck::resolutionWarning)
                .map(CommonDiagnostics.LOAD_RESOLUTION::of)
                .stream(),
            pacingWarning(scenario).map(CommonDiagnostics.LOAD_NO_EFFECT::of).stream(),
            ofReplacedLoad(scenario, key -> !scenario.isStored()))
        .flatMap(each -> each);
  }

  private static Stream<Diagnostic> ofFaults(
      Scenario scenario, PreparedRun run, Protocols protocols) {
    String protocol = scenario.system().protocol();
    Function<List<NodeId>, Budgets> budgets =
        members -> budgets(scenario.system(), members, protocols);
    List<Diagnostic> beyondBudget =
        isSafetyCounterexample(scenario)
            ? FaultBudgetPrecheck.ofSafety(run.settings(), protocol, budgets)
            : FaultBudgetPrecheck.of(
                run.settings(),
                protocol,
                budgets,
                PlacedReplicaSets.of(run.deployment(), run.settings()));
    return Stream.concat(
        scenario.isStored()
            ? Stream.empty()
            : RestartTimingPrecheck.of(run.settings(), budgets.apply(run.settings().nodes()))
                .stream(),
        Stream.concat(
            ByzantineBudgetCheck.warning(run.settings(), protocol, run.deployment()).stream()
                .map(CommonDiagnostics.BROKEN_ASSUMPTION::of),
            beyondBudget.stream()));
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
  public static List<Diagnostic> ofOverrides(Scenario scenario, List<String> overrides) {
    return ofReplacedLoad(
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
  private static Stream<Diagnostic> ofReplacedLoad(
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
            CommonDiagnostics.LOAD_NO_EFFECT
                .of(
                    key
                        + " does not change listed or recorded operations, which replace the generated load")
                .withSubject(key));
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
