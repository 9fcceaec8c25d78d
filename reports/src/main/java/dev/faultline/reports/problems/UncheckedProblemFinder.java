package dev.faultline.reports.problems;

import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.fault.FailedAdminCommand;
import dev.faultline.fault.IdleFault;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.LazyMeasurements.WriteMetrics;
import dev.faultline.figures.Metric;
import dev.faultline.figures.Problem;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.Gate;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.RunAnalyses;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the problems of a run that its gates do not cover. */
public final class UncheckedProblemFinder {
  private final RunResult result;
  private final ThresholdCheckCoverage gates;
  private final NodeNames names;

  private UncheckedProblemFinder(RunResult result, List<Validation> gates, NodeNames names) {
    this.result = result;
    this.gates = new ThresholdCheckCoverage(gates, result.traffic().measured().counts());
    this.names = names;
  }

  /** Returns the problems, the most serious first; none if the verdict is a violation anyway. */
  public static List<UncheckedProblem> find(
      RunResult result, List<Validation> gates, NodeNames names) {
    return result.verdict() == Verdict.VIOLATION
        ? List.of()
        : RunAnalyses.once(
                Found.class,
                result.readings(),
                List.of(result, gates, names),
                () -> new Found(new UncheckedProblemFinder(result, gates, names).all()))
            .problems();
  }

  private record Found(List<UncheckedProblem> problems) {}

  private List<UncheckedProblem> all() {
    List<Problem> own = result.measurements().problems();
    FaultObservations symptoms = result.readings().symptoms();
    ObjectiveProblemFinder objectives = new ObjectiveProblemFinder(result, gates);
    OutageProblemFinder outages = new OutageProblemFinder(result, gates);
    return Stream.of(
            ofMeters(own, false),
            unlessReplaced(
                own,
                symptom(
                    ThresholdCheckCoverage.WRITES_LOST,
                    symptoms.writesLost(),
                    "acknowledged write",
                    "lost")),
            objectives.exhaustedBudget().stream(),
            unlessReplaced(own, objectives.missedObjectives()),
            unlessReplaced(own, outages.all(objectives.losses().isPresent())),
            ofMeters(own, true),
            unlessReplaced(
                own,
                symptom(
                    ThresholdCheckCoverage.EXECUTED_TWICE,
                    symptoms.executedTwice(),
                    "request",
                    "executed twice")),
            weakEvidence(),
            longStartUp(),
            failedCommands(),
            idleFaults(result, names).stream())
        .flatMap(problems -> problems)
        .toList();
  }

  private Stream<UncheckedProblem> unlessReplaced(
      List<Problem> own, Stream<UncheckedProblem> general) {
    return general.filter(
        problem -> own.stream().flatMap(this::equivalentChecks).noneMatch(problem.kind()::equals));
  }

  private Stream<String> equivalentChecks(Problem problem) {
    Optional<Metric> lostWrites =
        result.readings().figures().flatMap(LazyMeasurements::writes).map(WriteMetrics::lost);
    return Stream.concat(
        problem.equivalentChecks().stream(),
        lostWrites
            .filter(problem.metric()::equals)
            .map(figure -> ThresholdCheckCoverage.WRITES_LOST)
            .stream());
  }

  /** The problems of aliased metrics have their released place, after those of availability. */
  private Stream<UncheckedProblem> ofMeters(List<Problem> problems, boolean areAliased) {
    return problems.stream()
        .filter(problem -> problem.metric().alias().isPresent() == areAliased)
        .flatMap(problem -> gates.uncovered(problem, result.measurements()).stream())
        .filter(problem -> equivalentChecks(problem).noneMatch(gates::has))
        .map(problem ->
            new UncheckedProblem(
                problem.metric().checkName(),
                names.in(problem.summary()),
                problem.cause().map(names::in),
                Optional.of(MetricThreshold.yaml(problem.metric(), problem.limit()))));
  }

  private Stream<UncheckedProblem> symptom(
      String check, Optional<FaultObservations.Counts> counts, String noun, String fate) {
    long total = counts.map(FaultObservations.Counts::total).orElse(0L);
    if (total == 0 || gates.has(check)) {
      return Stream.empty();
    }
    return Stream.of(
        new UncheckedProblem(
            check,
            NumberFormats.countWithVerb(total, noun) + " " + fate,
            Optional.empty(),
            Optional.of("{ " + check + ": \"<= 0\" }")));
  }

  /** Returns each warning of the gates that passed, once. */
  private Stream<UncheckedProblem> weakEvidence() {
    Map<String, List<String>> gatesByWarning = new LinkedHashMap<>();
    for (Validation check : gates.gates()) {
      if (check instanceof Gate gate && hasPassed(gate)) {
        gate.warning(result.ending())
            .ifPresent(why ->
                gatesByWarning.computeIfAbsent(why, any -> new ArrayList<>()).add(gate.name()));
      }
    }
    return gatesByWarning.entrySet().stream()
        .map(each ->
            new UncheckedProblem(
                UncheckedProblem.WEAK_EVIDENCE,
                String.join(" and ", each.getValue().stream().distinct().toList())
                    + " held on weak evidence",
                Optional.of(names.in(each.getKey())),
                Optional.empty()));
  }

  private boolean hasPassed(Gate gate) {
    return result.checks().stream()
        .filter(check -> check.name().equals(gate.name()))
        .map(check -> check.verdict() == Verdict.PASS)
        .reduce(Boolean::logicalAnd)
        .orElse(false);
  }

  private Stream<UncheckedProblem> longStartUp() {
    return result.traffic().serviceLevels().startUp().stream()
        .filter(startUp -> startUp.until() > result.measured() / 4)
        .map(startUp ->
            new UncheckedProblem(
                UncheckedProblem.LONG_START_UP,
                "the start-up took "
                    + NumberFormats.duration(startUp.until())
                    + " and is not measured",
                Optional.empty(),
                Optional.empty()));
  }

  private Stream<UncheckedProblem> failedCommands() {
    List<FailedAdminCommand> failed = FailedAdminCommand.among(result.faults());
    if (failed.isEmpty()) {
      return Stream.empty();
    }
    FailedAdminCommand first = failed.getFirst();
    boolean isOne = failed.size() == 1;
    return Stream.of(
        new UncheckedProblem(
            UncheckedProblem.FAILED_COMMANDS,
            isOne
                ? "the command '" + names.in(first.command()) + "' was " + first.outcome()
                : NumberFormats.count(failed.size(), "command") + " did not complete",
            first.reason().filter(reason -> isOne).map(names::in),
            Optional.empty()));
  }

  /** Finds the faults of a run that never acted. */
  public static Optional<UncheckedProblem> idleFaults(RunResult result, NodeNames names) {
    List<IdleFault> idle = result.computeIdleFaults();
    if (idle.isEmpty()) {
      return Optional.empty();
    }
    String subject =
        idle.size() == 1
            ? "the fault '" + names.in(idle.getFirst().label()) + "'"
            : NumberFormats.count(idle.size(), "fault");
    return Optional.of(
        new UncheckedProblem(
            UncheckedProblem.IDLE_FAULTS,
            subject + " had no effect",
            Optional.empty(),
            Optional.empty()));
  }
}
