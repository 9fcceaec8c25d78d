package dev.faultline.junit;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.swarm.CampaignDiagnostics;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.campaign.swarm.WrittenRun;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCounter;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.DiagnosticRelevance;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunDiagnosticFinder;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the diagnostics of a test's scenario, and of its runs as it is written. */
final class TestDiagnostics {
  private final Scenario scenario;
  private final Protocols protocols;
  private final boolean isDrawn;
  private final Diagnostics beforeRuns;
  private final DiagnosticCounter ofRuns = new DiagnosticCounter();
  private boolean lostAvailability;
  private boolean hasTestedRun;
  private Optional<String> whyUntested = Optional.empty();

  /**
   * @param isDrawn whether most seeds get a generated scenario
   * @param ofInput the diagnostics of the loader
   */
  TestDiagnostics(
      Scenario scenario, Protocols protocols, boolean isDrawn, List<Diagnostic> ofInput) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.isDrawn = isDrawn;
    List<Diagnostic> known = new ArrayList<>(ofInput);
    known.addAll(
        isDrawn
            ? CampaignDiagnostics.beforeSearch(scenario, protocols)
            : ScenarioDiagnostics.of(scenario, protocols));
    this.beforeRuns = ScenarioDiagnostics.redacted(scenario, protocols, known);
  }

  /** A second run for each seed would double the time of a test, so only errors are worth it. */
  void add(SeedRun run) {
    if (isDrawn && run.result().verdict() == Verdict.PASS) {
      return;
    }
    CompletedRun completed =
        new Execution(run.scenario(), protocols, false).completed(run.result());
    lostAvailability =
        lostAvailability || (isBeyondBudget() && DiagnosticRelevance.lostAvailability(completed));
    if (!isDrawn) {
      Optional<String> reason =
          UntestedRuns.reason(run.scenario(), run.result(), completed.names());
      hasTestedRun |= reason.isEmpty();
      whyUntested = whyUntested.or(() -> reason);
      List<Diagnostic> found =
          beforeRuns.policy().error().isEmpty()
              ? RunDiagnosticFinder.withoutSecondRun(completed)
              : RunDiagnosticFinder.all(completed);
      ofRuns.add(
          DiagnosticRelevance.filter(new Diagnostics(found, beforeRuns.policy()), completed).all());
    }
  }

  /** Returns why the first run has tested nothing, unless another one has. */
  Optional<String> whyUntested() {
    return whyUntested.filter(any -> !hasTestedRun);
  }

  private boolean isBeyondBudget() {
    return beforeRuns.all().stream().anyMatch(CommonDiagnostics.BEYOND_BUDGET::matches);
  }

  /** Runs the scenario's own seed as {@code fuzz} does, if the test's seeds were generated. */
  Optional<WrittenRun> runAsWritten(Duration hangTimeout) {
    if (!isDrawn) {
      return Optional.empty();
    }
    CancellableTasks tasks = new CancellableTasks(() -> false, 1, hangTimeout, Duration.ZERO);
    WrittenRun written = WrittenRun.of(scenario, new Swarm(protocols), protocols, tasks);
    ofRuns.add(written.diagnostics());
    return Optional.of(written);
  }

  /** Logs all that are not ignored, and returns the errors as the message of a failure. */
  Optional<String> report() {
    Diagnostics all =
        beforeRuns
            .except(each -> !lostAvailability && CommonDiagnostics.BEYOND_BUDGET.matches(each))
            .and(Diagnostics.redacted(ofRuns.merged(), protocols.secrets()::redacted));
    all.lines().forEach(ScenarioUnderTest::remark);
    return all.hasErrors()
        ? Optional.of(
            all.with(Severity.ERROR).stream()
                .map(Diagnostic::toString)
                .collect(Collectors.joining("\n", "these diagnostics are errors:\n", "")))
        : Optional.empty();
  }
}
