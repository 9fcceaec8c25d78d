package dev.faultline.testkit.scripted;

import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scripted.Findings.Figure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs a script, and compares all figures with it. */
final class RunComparison {
  private final Script script;
  private final RunResult result;
  private final ServiceLevels levels;
  private final GroundTruth truth;
  private final Findings findings;

  private RunComparison(Script script, Findings findings) {
    this.script = script;
    this.result = new ScriptedSystem(script).run(Retention.FULL);
    this.levels = result.traffic().serviceLevels();
    this.truth = new GroundTruth(script, result.history());
    this.findings = findings;
  }

  static void compare(Script script, Findings findings) {
    findings.begin(script.seed());
    RunComparison comparison = new RunComparison(script, findings);
    new OutageComparison(comparison.truth, comparison.levels, findings).compare();
    comparison.compareFaults();
    comparison.compareCounts();
    comparison.compareReasons();
    comparison.compareObjective();
    comparison.compareWithoutHistory();
  }

  private void compareFaults() {
    ImpactComparison impacts = new ImpactComparison(truth, findings);
    PhaseComparison phases = new PhaseComparison(truth, levels, findings);
    Map<String, FaultImpact> byId =
        result.impacts().stream()
            .collect(Collectors.toMap(impact -> impact.fault().id(), impact -> impact));
    for (int i = 0; i < script.incidents().size(); i++) {
      Optional<Interval> fault = script.incidents().get(i).fault();
      if (fault.isPresent()) {
        FaultImpact impact = Objects.requireNonNull(byId.get(ScriptedSystem.faultId(i)));
        impacts.compare(i, impact);
        phases.compare(fault.get(), new FaultPhases(impact, result.ending()));
      }
    }
  }

  /** Operations that the end of the run cut off may or may not count, unless they are overdue. */
  private void compareCounts() {
    Availability availability = result.availability();
    long succeeded = count(ScriptedOperation::succeeded);
    findings.checkRange(Figure.LOST, "succeeded", availability.succeeded(), succeeded, succeeded);
    findings.checkRange(
        Figure.LOST,
        "lost",
        availability.due() - availability.succeeded(),
        count(each -> each.isLost() || truth.isOverdue(each)),
        count(each -> !each.succeeded()));
    long slow = count(each -> each.succeeded() && each.latency() > levels.objective().nanos());
    findings.checkRange(Figure.SLOW, "slow", levels.slow(0, script.duration()), slow, slow);
    findings.check(
        Figure.OUTAGE_SUBJECT,
        levels.outages().isEmpty() == availability.outages().isEmpty()
            && levels.outages().stream()
                .allMatch(each -> availability.outageAfter(each.from()) >= each.length()),
        () -> availability.outages() + " do not cover " + levels.outages());
  }

  private void compareReasons() {
    Map<FailureReason, Long> reported = new HashMap<>();
    levels
        .failures(0, script.duration())
        .forEach(each -> reported.put(each.reason(), each.operations()));
    Map<FailureReason, Long> scripted =
        truth
            .operations()
            .filter(ScriptedOperation::isLost)
            .collect(
                Collectors.groupingBy(
                    each ->
                        new FailureReason(
                            OperationClass.valueOf(each.result().name()), each.error()),
                    Collectors.counting()));
    Set<FailureReason> reasons = new HashSet<>(reported.keySet());
    reasons.addAll(scripted.keySet());
    for (FailureReason reason : reasons) {
      long least = scripted.getOrDefault(reason, 0L);
      long unfinished =
          count(each ->
              each.result() == ScriptedOperation.Result.UNFINISHED
                  && (reason.error().isEmpty() || each.error().equals(reason.error())));
      findings.checkRange(
          Figure.REASONS,
          reason.describe(),
          reported.getOrDefault(reason, 0L),
          least,
          least + unfinished);
    }
  }

  /** A default objective must lie between the normal response times and the clearly slow ones. */
  private void compareObjective() {
    findings.checkRange(
        Figure.SLOW,
        "the objective",
        levels.objective().nanos(),
        script.objective().orElse(script.normalResponseTime()),
        truth.clearlySlow());
  }

  private void compareWithoutHistory() {
    List<Object> full = figures(result);
    List<Object> summary = figures(new ScriptedSystem(script).run(Retention.SUMMARY));
    findings.check(Figure.WITHOUT_HISTORY, full.equals(summary), () -> full + " and " + summary);
  }

  private static List<Object> figures(RunResult run) {
    ServiceLevels levels = run.traffic().serviceLevels();
    List<Object> figures =
        new ArrayList<>(
            List.of(
                run.availability().due(),
                run.availability().succeeded(),
                run.availability().outages(),
                levels.objective().nanos(),
                levels.outages(),
                levels.resolution(),
                levels.failures(0, run.duration())));
    for (FaultImpact impact : run.impacts()) {
      FaultPhases phases = new FaultPhases(impact, run.ending());
      figures.addAll(List.of(impact, phases.lastingRise()));
      for (FaultPhases.Phase phase : FaultPhases.Phase.values()) {
        figures.add(phases.of(phase));
        levels.clientRegions().forEach(region -> figures.add(phases.of(phase, region)));
      }
    }
    return figures;
  }

  private long count(Predicate<ScriptedOperation> condition) {
    return truth.operations().filter(condition).count();
  }
}
