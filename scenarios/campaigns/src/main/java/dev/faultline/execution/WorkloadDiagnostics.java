package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.ArrivalTimesPrecheck;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the settings of a scenario's load that have no effect, or not the intended one. */
final class WorkloadDiagnostics {
  private WorkloadDiagnostics() {}

  /**
   * A stored scenario keeps the settings from which its operations came, so they are no mistake.
   */
  static Stream<Diagnostic> of(Scenario scenario) {
    Stream<Diagnostic> ofArrivals =
        scenario
            .workload()
            .filter(load -> scenario.drawsOperations() && scenario.found().isEmpty())
            .stream()
            .flatMap(load ->
                Stream.of(
                    ArrivalTimesPrecheck.warning(load, scenario.duration()),
                    ArrivalTimesPrecheck.resolutionWarning(load)))
            .flatMap(Optional::stream);
    return scenario.isStored() ? ofArrivals : Stream.concat(ofArrivals, unusedSettings(scenario));
  }

  /** Returns those about overrides of the load that a stored scenario replays unchanged. */
  static Stream<Diagnostic> ofOverrides(Scenario scenario, List<String> overrides) {
    return unusedSettings(scenario)
        .filter(any -> scenario.isStored() && scenario.schedule().isEmpty())
        .filter(unused ->
            overrides.stream()
                .anyMatch(
                    each -> each.startsWith(unused.subject()) || each.startsWith("workload=")));
  }

  /** The subject of each is the key of the setting. */
  static Stream<Diagnostic> unusedSettings(Scenario scenario) {
    Stream<Diagnostic> replaced =
        scenario.workload().filter(load -> !scenario.drawsOperations()).stream()
            .flatMap(load ->
                Stream.of(
                    load.rate().map(set -> "workload.rate"),
                    load.arrivals().map(set -> "workload.arrivals"),
                    load.think().map(set -> "workload.think")))
            .flatMap(Optional::stream)
            .map(key ->
                unused(
                    key,
                    " does not change listed or recorded operations, which replace the generated load"));
    return Stream.concat(pacing(scenario).stream(), replaced);
  }

  private static Optional<Diagnostic> pacing(Scenario scenario) {
    boolean hasClosedLoop =
        scenario.drawsOperations()
            && scenario.workload().filter(WorkloadSettings::isClosedLoop).isPresent();
    return scenario
        .extensions()
        .get(Pacing.class)
        .filter(any -> !hasClosedLoop)
        .map(any ->
            unused(
                Pacing.KEY,
                " has no effect: it needs a workload without 'rate', 'arrivals' and listed operations"));
  }

  private static Diagnostic unused(String key, String why) {
    return CommonDiagnostics.LOAD_NO_EFFECT.of(key + why).withSubject(key);
  }
}
