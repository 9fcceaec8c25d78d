package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDiagnostics;
import dev.faultline.scenario.ShadowedLinks;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.ByzantineBudgetCheck;
import dev.faultline.scenario.budget.FaultBudgetPrecheck;
import dev.faultline.scenario.budget.RestartTimingPrecheck;
import dev.faultline.scenario.budget.TimeoutPrecheck;
import dev.faultline.scenario.file.ScheduleOverrides;
import dev.faultline.simulation.precheck.PlacedReplicaSets;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
                ScheduleOverrides.warning(scenario, protocols).stream(),
                CheckDiagnostics.ofSelection(scenario, run, protocols))
            : Stream.of(
                SettingDiagnostics.of(scenario, run, protocols).stream(),
                CheckDiagnostics.of(scenario, run, protocols),
                TimeoutPrecheck.of(run.settings(), run.deployment()).stream(),
                new ShadowedLinks(scenario.network().links()).diagnostics(),
                WorkloadDiagnostics.of(scenario),
                ofFaults(scenario, run, protocols));
    return Stream.concat(ofSkippedChecks(scenario).stream(), all.flatMap(each -> each)).toList();
  }

  /** Names the checks that the scenario skips, if any. */
  public static Optional<Diagnostic> ofSkippedChecks(Scenario scenario) {
    String protocol = scenario.system().protocol();
    List<String> names =
        SkippedChecks.in(scenario.extensions()).names().stream()
            .map(name -> name.equals(protocol) ? "the invariants of " + name : name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.CHECK_SKIPPED.of(
                SkippedChecks.KEY + " leaves out " + String.join(", ", names)));
  }

  /** Returns warnings about overrides of the load that a stored scenario replays unchanged. */
  public static List<Diagnostic> ofOverrides(Scenario scenario, List<String> overrides) {
    return WorkloadDiagnostics.ofOverrides(scenario, overrides).toList();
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
            ByzantineBudgetCheck.warning(run.settings(), protocol, run.deployment()).stream(),
            beyondBudget.stream()));
  }

  /**
   * Returns whether the scenario is the result of shrinking a safety violation. Such a violation is
   * a bug even if the faults make the system unavailable.
   */
  private static boolean isSafetyCounterexample(Scenario scenario) {
    return scenario
        .found()
        .map(Found::check)
        .filter(check -> DiagnosticRelevance.isSafetyCheck(check, scenario))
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
