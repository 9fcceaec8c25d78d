package dev.faultline.output.sweep;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.ClientLoadDiagnostics;
import dev.faultline.execution.ModelScopes;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.output.terminal.DiagnosticPrinter;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sweep's result, with Faultline's version and the commands that reproduce it.
 *
 * @param command the command that repeats the sweep
 * @param replayer returns the command that repeats one run
 * @param protocols must include those of the sweep's scenarios
 * @param beforeRuns the diagnostics of the scenarios, which were printed at the start
 * @param ofRuns the diagnostics that the runs showed
 */
public record SweepReport(
    SweepResult result,
    String version,
    String command,
    Function<Sweep.Run, String> replayer,
    Protocols protocols,
    Diagnostics beforeRuns,
    Diagnostics ofRuns) {

  private static final int MAX_IDLE_FAULTS = 10;

  public Diagnostics diagnostics() {
    return new Diagnostics(beforeRuns.all(), ofRuns.policy()).and(ofRuns.all());
  }

  /** Leaves out the diagnostics that {@link #problemSentences} and {@link #notes} cover. */
  Diagnostics otherDiagnostics() {
    return diagnostics()
        .except(each ->
            UncheckedProblem.hasOwnRows(each)
                || (CommonDiagnostics.CLIENTS_BEHIND.matches(each) && neverStarted() > 0));
  }

  /** Names the diagnostics that fail the sweep, if any do. */
  Optional<String> withErrors() {
    return DiagnosticPrinter.withErrors(diagnostics().with(Severity.ERROR));
  }

  private long neverStarted() {
    return result.rows().mapToLong(row -> row.run().neverStarted()).sum();
  }

  /** Returns the scope of the first point's system. */
  Optional<ModelScope> scope() {
    return ModelScopes.of(result.sweep().points().getFirst().scenario(), protocols);
  }

  /** Returns the command for one run, which continues after a violation as in the sweep. */
  String replay(SweepResult.Row row) {
    return replayer.apply(new Sweep.Run(row.point(), row.run().seed()))
        + (row.run().standing() == CheckStatus.BROKEN ? " --keep-going" : "");
  }

  /** Returns the size of the sweep, such as {@code 45 points × 3 seeds}. */
  String extent() {
    Sweep sweep = result.sweep();
    return NumberFormats.count(sweep.points().size(), "point")
        + " × "
        + NumberFormats.count(sweep.seeds().count(), "seed")
        + (result.isComplete() ? "" : " · " + progress());
  }

  String progress() {
    return NumberFormats.count(result.rows().count())
        + " of "
        + NumberFormats.count(result.sweep().size(), "run")
        + " done";
  }

  /**
   * Says where all checks hold if the lines are fault cases: {@code for every target: with at least
   * 5 replicas}.
   */
  Optional<String> answerForAllCases() {
    Grid grid = result.sweep().grid();
    String varied =
        grid.across().stream()
                .filter(axis -> axis.values().size() > 1)
                .map(Axis::key)
                .distinct()
                .toList()
                .equals(List.of("target"))
            ? "target"
            : "fault";
    return result.holdingInAllCases().map(holding -> "for every " + varied + ": " + holding);
  }

  /** Describes each fault that never acted at some point, and says at how many. */
  List<String> idleFaults() {
    Map<String, Integer> points = new LinkedHashMap<>();
    result
        .points()
        .flatMap(
            point -> point.idleFaults().stream().map(it -> it.label() + ": " + it.why()).distinct())
        .forEach(fault -> points.merge(fault, 1, Integer::sum));
    String all = NumberFormats.count(result.sweep().points().size(), "point");
    return AbbreviatedLists.lines(
        points.entrySet(),
        MAX_IDLE_FAULTS,
        each -> each.getKey() + " (" + NumberFormats.count(each.getValue()) + " of " + all + ")");
  }

  /** Returns the problems that no check covers, of all runs in order, each kind once a run. */
  List<UncheckedProblem> problems() {
    return result.rows().flatMap(row -> oneOfEachKind(row.run().problems())).toList();
  }

  /** A run with both a total and a partial outage must not count as two runs. */
  private static Stream<UncheckedProblem> oneOfEachKind(List<UncheckedProblem> problems) {
    Set<String> kinds = new HashSet<>();
    return problems.stream().filter(problem -> kinds.add(problem.kind()));
  }

  /** Describes each kind of unchecked problem by its number of runs and its first occurrence. */
  List<String> problemSentences() {
    return problemSentences(row -> "");
  }

  /** Like {@link #problemSentences()}, with words that say in which run that occurrence is. */
  List<String> problemSentences(Function<SweepResult.Row, String> place) {
    String all = NumberFormats.count(result.rows().count(), "run");
    return problems().stream()
        .collect(
            Collectors.groupingBy(UncheckedProblem::kind, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(same ->
            "in "
                + NumberFormats.count(same.size())
                + " of "
                + all
                + (same.size() > 1 ? ", such as: " : ": ")
                + place.apply(firstWith(same.getFirst()))
                + same.getFirst().summary())
        .toList();
  }

  private SweepResult.Row firstWith(UncheckedProblem problem) {
    return result
        .rows()
        .filter(row -> row.run().problems().contains(problem))
        .findFirst()
        .orElseThrow();
  }

  boolean hasPartialOutages() {
    return result.points().anyMatch(point -> point.outageExtent().isPartial());
  }

  private static boolean hasSloInClosedLoop(Scenario scenario) {
    return scenario.drawsOperations()
        && scenario.workload().filter(WorkloadSettings::isClosedLoop).isPresent()
        && scenario
            .extensions()
            .get(ServiceLevelObjective.class)
            .flatMap(ServiceLevelObjective::availability)
            .isPresent();
  }

  /** Returns the footnotes of the table. */
  List<String> notes() {
    return notes(hasPartialOutages());
  }

  /** Returns the footnotes that limit what the sweep shows. */
  List<String> caveats() {
    return notes(/* explainsOutages= */ false);
  }

  private List<String> notes(boolean explainsOutages) {
    List<String> notes = new ArrayList<>();
    Sweep sweep = result.sweep();
    ClientLoadDiagnostics.inAll(neverStarted())
        .map(busy ->
            CommonDiagnostics.CLIENTS_BEHIND
                .of(busy + ". They count as failed")
                .withRemedy("unless the system is saturated, set workload.open to unlimited"))
        .filter(behind -> ofRuns.policy().severity(behind) != Severity.IGNORED)
        .ifPresent(behind -> notes.add(behind.toString()));
    if (explainsOutages) {
      notes.add("under outages, " + OutageExtent.LEGEND);
    }
    if (sweep.points().stream().map(Point::scenario).anyMatch(SweepReport::hasSloInClosedLoop)) {
      notes.add("the error budget is not measured: " + ErrorBudget.CLOSED_LOOP);
    }
    List<String> gaps = result.gapsBelowAnswers();
    if (!gaps.isEmpty()) {
      notes.add(
          "nothing was tried between "
              + String.join(", or between ", gaps)
              + ", so a value in between may be enough");
    }
    return notes;
  }
}
