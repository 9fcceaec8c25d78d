package dev.faultline.execution;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.UnlistedChecks;
import dev.faultline.simulation.capability.ScriptedRecovery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the checks of a scenario that do not suit its system, or that judge nothing. */
final class CheckDiagnostics {
  private CheckDiagnostics() {}

  static Stream<Diagnostic> of(Scenario scenario, PreparedRun run, Protocols protocols) {
    return Stream.of(
            ofSelection(scenario, run, protocols),
            UnreportedMetricWarnings.of(scenario, run.deployment(), protocols).stream(),
            ofMissingRecovery(scenario, run, protocols).stream(),
            keptHistory(scenario, run).stream())
        .flatMap(each -> each);
  }

  /** Returns those that also hold for a run with a schedule, which has no figures. */
  static Stream<Diagnostic> ofSelection(Scenario scenario, PreparedRun run, Protocols protocols) {
    return ConsistencyGuaranteeWarnings.of(scenario, run.deployment(), protocols).stream()
        .flatMap(guarantees -> guarantees.diagnostics().stream());
  }

  /** Says why a check counts that the scenario's list lacks, if it decided against the run. */
  static Optional<Diagnostic> ofUnlisted(CompletedRun run) {
    Scenario scenario = run.scenario();
    UnlistedChecks unlisted = CheckSelection.unlisted(scenario);
    Verdict verdict = run.result().verdict();
    if (!unlisted.areOptional()
        || verdict == Verdict.PASS
        || (verdict == Verdict.UNDECIDED && !run.result().undecided().isEmpty())
        || Expectations.areMet(scenario, run.result())) {
      return Optional.empty();
    }
    boolean addsInvariants = unlisted.added().contains(scenario.system().protocol());
    List<String> listed = CheckSelection.listed(scenario).stream().map(Check::name).toList();
    return run.result().checks().stream()
        .filter(check -> check.verdict() == verdict && !listed.contains(check.name()))
        .map(CheckResult::name)
        .filter(name ->
            unlisted.added().contains(name) || (addsInvariants && run.invariants().contains(name)))
        .findFirst()
        .map(name ->
            CommonDiagnostics.CHECK_UNLISTED
                .of("'checks' adds to the default checks, such as " + name)
                .withRemedy("to leave one out, list it in " + SkippedChecks.KEY));
  }

  /** Names the default checks that need a recovery phase, if the scenario has none. */
  private static Optional<Diagnostic> ofMissingRecovery(
      Scenario scenario, PreparedRun run, Protocols protocols) {
    if (scenario.recovery() != HealingPolicy.NONE || CheckSelection.hasOwnList(scenario)) {
      return Optional.empty();
    }
    List<String> checked = run.invariants().stream().map(Invariant::name).toList();
    Stream<String> invariants =
        scenario
            .edited(draft -> draft.recovery = HealingPolicy.ALL)
            .prepare(protocols)
            .invariants()
            .stream()
            .map(Invariant::name)
            .filter(name -> !checked.contains(name));
    AvailableChecks available = AvailableChecks.of(scenario, protocols);
    Stream<String> models =
        SkippedChecks.in(scenario.extensions()).removeFrom(available.usual()).stream()
            .filter(check -> !available.usual(HealingPolicy.NONE).contains(check))
            .filter(check -> !scenario.checks().contains(check))
            .map(Check::name);
    boolean promisesProgress =
        scenario.workload().isPresent()
            && run.deployment().capability(ScriptedRecovery.class).isEmpty();
    Stream<String> liveness = promisesProgress ? Stream.of("liveness") : Stream.empty();
    List<String> names = Stream.of(liveness, models, invariants).flatMap(each -> each).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.CHECK_SKIPPED.of(
                "recovery: false leaves out " + String.join(", ", names)));
  }

  private static Optional<Diagnostic> keptHistory(Scenario scenario, PreparedRun run) {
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
            CommonDiagnostics.CHECK_NO_EFFECT.of(
                "history: summary saves no memory, because these checks need every operation: "
                    + String.join(", ", checks)));
  }
}
