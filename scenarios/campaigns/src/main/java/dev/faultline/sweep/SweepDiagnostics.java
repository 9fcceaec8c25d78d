package dev.faultline.sweep;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCounter;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Retention;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Merges the diagnostics of a sweep's points, and those of its runs. */
public final class SweepDiagnostics {
  private static final List<String> SERVICE_PATHS = List.of("workload", "workload.service");

  private SweepDiagnostics() {}

  /** Returns each diagnostic of the scenarios once, with its first point unless all have it. */
  public static Diagnostics beforeRuns(Sweep sweep, Protocols protocols, List<Diagnostic> ofInput) {
    Map<Diagnostic, List<Point>> affected = new LinkedHashMap<>();
    for (Point point : sweep.points()) {
      // The sweep has set 'history: summary' itself, so that deserves no warning.
      Scenario scenario = point.scenario().keeping(Retention.FULL);
      for (Diagnostic found : new LinkedHashSet<>(ScenarioDiagnostics.of(scenario, protocols))) {
        affected.computeIfAbsent(found, unused -> new ArrayList<>()).add(point);
      }
    }
    List<Diagnostic> all = new ArrayList<>(ofInput);
    affected.forEach(
        (found, points) -> all.add(found.withText(where(points, sweep) + found.text())));
    differentServices(sweep).ifPresent(all::add);
    return ScenarioDiagnostics.redacted(sweep.points().getFirst().scenario(), protocols, all);
  }

  /** Returns the diagnostics that the runs showed, each with its number of runs. */
  public static Diagnostics ofRuns(SweepResult result) {
    DiagnosticCounter counter = new DiagnosticCounter();
    result.rows().forEach(row -> counter.add(row.run().restoredDiagnostics()));
    return new Diagnostics(
        counter.merged(),
        DiagnosticPolicy.in(result.sweep().points().getFirst().scenario().extensions()));
  }

  private static String where(List<Point> affected, Sweep sweep) {
    if (affected.size() == sweep.points().size()) {
      return "";
    }
    List<Axis> axes = sweep.grid().axes();
    List<String> values = affected.getFirst().values();
    int others = affected.size() - 1;
    return "with "
        + IntStream.range(0, axes.size())
            .mapToObj(i -> sweep.grid().name(axes.get(i)) + "=" + values.get(i))
            .collect(Collectors.joining(", "))
        + (others == 0 ? "" : " and at " + NumberFormats.count(others, "more point"))
        + ": ";
  }

  /**
   * Each protocol defaults to the first service that it offers, so this happens unintentionally.
   */
  private static Optional<Diagnostic> differentServices(Sweep sweep) {
    List<String> services =
        sweep.points().stream()
            .flatMap(point -> point.scenario().workload().stream())
            .map(WorkloadSettings::service)
            .distinct()
            .toList();
    boolean asked = sweep.grid().axes().stream().map(Axis::path).anyMatch(SERVICE_PATHS::contains);
    return services.size() > 1 && !asked
        ? Optional.of(
            CommonDiagnostics.REPLACED
                .of(
                    "the points of the sweep use different services ("
                        + String.join(", ", services)
                        + ")")
                .withSubject("workload.service")
                .withRemedy("set workload.service to compare them on the same service"))
        : Optional.empty();
  }
}
