package dev.faultline.sweep;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCounter;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.DiagnosticRelevance;
import dev.faultline.execution.LeaderDifferenceFinder;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Check;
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

  /** Leaves out the fault budget, of which only the runs show whether it explains anything. */
  public static Diagnostics beforeRuns(Sweep sweep, Protocols protocols, List<Diagnostic> ofInput) {
    List<Diagnostic> all = new ArrayList<>(ofInput);
    all.addAll(ofScenarios(sweep.points(), sweep, protocols));
    differentServices(sweep).ifPresent(all::add);
    return redacted(all, sweep, protocols).except(CommonDiagnostics.BEYOND_BUDGET::matches);
  }

  /** Returns all that the result shows. */
  public static Diagnostics afterRuns(
      SweepResult result, Protocols protocols, LeaderDifferenceFinder leaders) {
    return redacted(exceededBudgets(result, protocols), result.sweep(), protocols)
        .and(otherLeaders(result, leaders))
        .and(ofRuns(result).all());
  }

  private static List<Diagnostic> otherLeaders(SweepResult result, LeaderDifferenceFinder leaders) {
    DiagnosticCounter counter = new DiagnosticCounter();
    for (PointResult point : result.points().toList()) {
      for (RunSummary run : point.runs()) {
        counter.add(leaders.find(point.point().scenario(), run.leaders()).stream().toList());
      }
    }
    return counter.merged();
  }

  /** Returns the diagnostics of the runs with their numbers, and those of their verdicts. */
  public static Diagnostics ofRuns(SweepResult result) {
    Sweep sweep = result.sweep();
    DiagnosticCounter counter = new DiagnosticCounter();
    result.rows().forEach(row -> counter.add(row.run().restoredDiagnostics()));
    List<Diagnostic> all = new ArrayList<>(counter.merged());
    noGate(sweep).ifPresent(all::add);
    fewSeeds(result).ifPresent(all::add);
    return new Diagnostics(all, policy(sweep));
  }

  private static DiagnosticPolicy policy(Sweep sweep) {
    return DiagnosticPolicy.in(sweep.points().getFirst().scenario().extensions());
  }

  private static Diagnostics redacted(List<Diagnostic> all, Sweep sweep, Protocols protocols) {
    return ScenarioDiagnostics.redacted(sweep.points().getFirst().scenario(), protocols, all);
  }

  /** Returns each diagnostic once, with its first point unless all of the sweep have it. */
  private static List<Diagnostic> ofScenarios(
      List<Point> points, Sweep sweep, Protocols protocols) {
    Map<Diagnostic, List<Point>> affected = new LinkedHashMap<>();
    for (Point point : points) {
      // The sweep has set 'history: summary' itself, so that deserves no warning.
      Scenario scenario = point.scenario().keeping(Retention.FULL);
      for (Diagnostic found : new LinkedHashSet<>(ScenarioDiagnostics.of(scenario, protocols))) {
        affected.computeIfAbsent(found, unused -> new ArrayList<>()).add(point);
      }
    }
    List<Diagnostic> all = new ArrayList<>();
    affected.forEach((found, at) -> all.add(found.withText(where(at, sweep) + found.text())));
    return all;
  }

  /** Leaves out errors, which are reported before the runs and for all points. */
  private static List<Diagnostic> exceededBudgets(SweepResult result, Protocols protocols) {
    List<Point> harmed =
        result
            .points()
            .filter(point -> !point.point().scenario().faults().isEmpty())
            .filter(point ->
                point.runs().stream().anyMatch(run -> lostAvailability(run, point.point())))
            .map(PointResult::point)
            .toList();
    return ofScenarios(harmed, result.sweep(), protocols).stream()
        .filter(CommonDiagnostics.BEYOND_BUDGET::matches)
        .filter(each -> policy(result.sweep()).severity(each) != Severity.ERROR)
        .toList();
  }

  private static boolean lostAvailability(RunSummary run, Point point) {
    return switch (run.standing()) {
      case HOLD -> DiagnosticRelevance.hasNotableLosses(run.succeeded(), run.due());
      case UNDECIDED, MISSED -> true;
      case BROKEN ->
          !run.failed().stream()
              .allMatch(check -> DiagnosticRelevance.isSafetyCheck(check, point.scenario()));
    };
  }

  private static Optional<Diagnostic> noGate(Sweep sweep) {
    boolean hasGate =
        sweep.points().stream()
            .flatMap(point -> point.scenario().checks().stream())
            .anyMatch(Check.Limit.class::isInstance);
    return sweep
        .grid()
        .along()
        .filter(axis -> axis.isLoad() && !hasGate)
        .map(axis ->
            CommonDiagnostics.SWEEP_NO_GATE.of(
                "no check limits latency or availability, so checks may hold under any overload"));
  }

  private static Optional<Diagnostic> fewSeeds(SweepResult result) {
    return result.points().anyMatch(point -> point.standing() == CheckStatus.BROKEN)
            && result.points().anyMatch(PointResult::holds)
        ? Optional.of(
            CommonDiagnostics.SWEEP_FEW_SEEDS
                .of(
                    "some points violate an invariant, and "
                        + NumberFormats.count(result.sweep().seeds().count(), "seed")
                        + " can miss a violation at the others")
                .withRemedy("raise --seeds"))
        : Optional.empty();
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
