package dev.faultline.execution;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.Severity;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.reports.problems.UncheckedProblemFinder;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A scenario and the result of running it.
 *
 * @param checkpoints the intermediate fingerprints in order; the last is at the end of the run
 * @param keepGoing whether the run continued after violations
 * @param wallNanos how long it took on this machine
 * @param names the display names of its nodes
 * @param guaranteeShortfall what the system guarantees and what not, if the checks demand more
 * @param timeoutWarning says so if {@code workload.timeout} ended operations too early
 * @param invariants the names of the checks that are invariants
 * @param retransmits whether the network retransmits the messages that its links lose
 * @param scope what the protocol models, if it is the model of a real system
 * @param ofScenario the diagnostics that were known before the run
 */
public record CompletedRun(
    Scenario scenario,
    RunResult result,
    List<Checkpoint> checkpoints,
    boolean keepGoing,
    long wallNanos,
    NodeNames names,
    Optional<String> guaranteeShortfall,
    Optional<Diagnostic> timeoutWarning,
    Set<String> invariants,
    boolean retransmits,
    Optional<ModelScope> scope,
    Supplier<Diagnostics> ofScenario) {

  public CompletedRun {
    checkpoints = List.copyOf(checkpoints);
    invariants = Set.copyOf(invariants);
  }

  /** Creates a run whose nodes are displayed by their ids. */
  public CompletedRun(
      Scenario scenario,
      RunResult result,
      List<Checkpoint> checkpoints,
      boolean keepGoing,
      long wallNanos) {
    this(
        scenario,
        result,
        checkpoints,
        keepGoing,
        wallNanos,
        NodeNames.NONE,
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        scenario.network().tcp().isPresent(),
        Optional.empty(),
        () -> new Diagnostics(List.of(), DiagnosticPolicy.in(scenario.extensions())));
  }

  /** Returns a copy with other diagnostics of its scenario. */
  public CompletedRun withScenarioDiagnostics(Diagnostics other) {
    return with(result, () -> other);
  }

  /** Returns a copy of a pass that is undecided for these reasons. */
  public CompletedRun asUndecided(List<String> reasons) {
    return with(result.asUndecided(reasons), ofScenario);
  }

  private CompletedRun with(RunResult other, Supplier<Diagnostics> known) {
    return new CompletedRun(
        scenario,
        other,
        checkpoints,
        keepGoing,
        wallNanos,
        names,
        guaranteeShortfall,
        timeoutWarning,
        invariants,
        retransmits,
        scope,
        known);
  }

  /** Returns every warning and note about the scenario and this run. */
  public Diagnostics diagnostics() {
    return DiagnosticRelevance.filter(ofScenario.get().and(RunDiagnosticFinder.all(this)), this);
  }

  /**
   * Leaves out those that summaries show as {@link #problems}. A replay may have one of that type
   * from its first run, without having the problem.
   */
  public Diagnostics diagnosticsBesideProblems() {
    List<Diagnostic> known = ofScenario.get().all();
    return diagnostics().except(each -> UncheckedProblem.hasOwnRows(each) && !known.contains(each));
  }

  /** JSON is often filtered, which must not hide that the run is not the one that was asked for. */
  public Diagnostics diagnosticsBesideJson() {
    List<Diagnostic> known = ofScenario.get().all();
    return diagnostics()
        .except(each -> !known.contains(each) && !CommonDiagnostics.CLIENTS_BEHIND.matches(each));
  }

  /** Returns the diagnostics that the scenario lists as errors. */
  public List<Diagnostic> errors() {
    return policy().error().isEmpty() ? List.of() : diagnostics().with(Severity.ERROR);
  }

  private DiagnosticPolicy policy() {
    return DiagnosticPolicy.in(scenario.extensions());
  }

  /** Returns whether the run has the verdict that the scenario expects, and no {@link #errors}. */
  public boolean asExpected() {
    return meetsExpectation() && errors().isEmpty();
  }

  /** Returns whether the run has the verdict that the scenario expects. */
  public boolean meetsExpectation() {
    return Expectations.areMet(scenario, result);
  }

  /** Returns why an invariant that passed was not checked in full; empty for any other check. */
  public Optional<String> waiver(CheckResult check) {
    return check.verdict() == Verdict.PASS && invariants.contains(check.name())
        ? check.why()
        : Optional.empty();
  }

  /** Finds what went wrong in the run although no check of the scenario covers it. */
  public List<UncheckedProblem> problems() {
    return scenario.schedule().isPresent()
        ? List.of()
        : Stream.concat(
                unfinishedChecks(),
                UncheckedProblemFinder.find(result, scenario.thresholds(), names).stream())
            .toList();
  }

  private Stream<UncheckedProblem> unfinishedChecks() {
    String tooLarge =
        "the load has over "
            + NumberFormats.count(CheckSelection.MAX_HISTORY, "operation")
            + "; to keep them all in memory for it, list it in checks";
    return Stream.concat(
        CheckSelection.unlisted(scenario).tooLarge().stream()
            .map(check -> UncheckedProblem.notChecked(check, tooLarge)),
        CheckSelection.gaveUp(result).stream()
            .map(check ->
                UncheckedProblem.notChecked(
                    check, "it gave up; to make such a run undecided, list it in checks")));
  }

  /** Returns the {@link #problems} that the scenario does not ignore, worded for a summary. */
  public UncheckedProblems uncheckedProblems() {
    return new UncheckedProblems(
        problems().stream()
            .filter(problem -> policy().severity(problem.diagnostic()) != Severity.IGNORED)
            .toList(),
        scenario.thresholds().isEmpty()
            ? Optional.of(CheckSelection.listed(scenario).stream().map(Check::name).toList())
            : Optional.empty(),
        scenario.checks().stream().anyMatch(check -> check.consistencyModel().isPresent()));
  }

  /** Returns what the summary says after "PASS but". */
  public Optional<String> caveat() {
    return result().verdict() == Verdict.PASS
        ? Optional.of(uncheckedProblems())
            .filter(all -> !all.isEmpty())
            .map(UncheckedProblems::headline)
        : Optional.empty();
  }
}
