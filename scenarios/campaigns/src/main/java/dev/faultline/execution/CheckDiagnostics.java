package dev.faultline.execution;

import dev.faultline.check.Validation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.simulation.Retention;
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
            keptHistory(scenario, run).stream())
        .flatMap(each -> each);
  }

  /** Returns those that also hold for a run with a schedule, which has no figures. */
  static Stream<Diagnostic> ofSelection(Scenario scenario, PreparedRun run, Protocols protocols) {
    return Stream.concat(
        ConsistencyGuaranteeWarnings.of(scenario, run.deployment(), protocols).stream()
            .flatMap(guarantees -> guarantees.diagnostics().stream()),
        emptyRules(scenario, run, protocols).stream());
  }

  /** Warns of a protocol's name in {@code checks} that seems to select checks of the service. */
  private static Optional<Diagnostic> emptyRules(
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
            CommonDiagnostics.CHECK_NO_EFFECT
                .of("checks: '" + protocol + "' selects no check")
                .withRemedy(
                    "list "
                        + String.join(" and ", alike)
                        + " by name, or leave out 'checks' to get all"));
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
