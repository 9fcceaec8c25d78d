package dev.faultline.output.terminal;

import dev.faultline.campaign.shrink.MissedGate;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Expectations;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.output.terminal.RunSummaryPlugin.Position;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Expectation;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The default summary of a run. {@link RunSummaryFormatter} has the verbose one. */
public final class ConciseRunSummary {
  private final CompletedRun run;
  private final RunResult result;
  private final TerminalStyle ink;
  private final RunSummaryHeader header;
  private final SummaryLayout layout;

  /** Starts with the answer, which for a violation does not need the run without faults. */
  public ConciseRunSummary(CompletedRun run, TerminalStyle ink) {
    this.run = run;
    this.result = run.result();
    this.ink = ink;
    UncheckedProblems problems = run.uncheckedProblems();
    this.header = new RunSummaryHeader(run, problems, ink);
    String name = run.scenario().name() + ", seed " + result.seed();
    Optional<String> answer = answer();
    this.layout =
        new SummaryLayout(
            ink, ComparisonTable.coloured(run, problems, header.word(), ink), answer.orElse(name));
    answer.ifPresent(any -> layout.context(name + expectation()));
    if (answer.isEmpty()) {
      layout.context(
          expectation().isEmpty() ? "" : "Expected " + run.scenario().expect().describe());
    }
  }

  private Optional<String> answer() {
    return result.violations().stream()
        .findFirst()
        .map(first -> CheckListPrinter.missed(first, run))
        .or(() -> result.undecided().stream().findFirst())
        .or(header::errors)
        .or(() -> CheckListPrinter.firstUndecided(run))
        .or(header::uncheckedProblems);
  }

  private String expectation() {
    Expectation expected = run.scenario().expect();
    return expected instanceof Expectation.Pass || run.meetsExpectation()
        ? ""
        : "; expected "
            + expected.describe()
            + Expectations.unexcused(run.scenario(), result)
                .map(bug -> ", which does not excuse " + bug.check() + ": fix that, or expect it")
                .orElse("");
  }

  /** Returns whether the evidence is the steps that led to a violation, and not figures. */
  private boolean showsSteps() {
    return !result.violations().isEmpty() && !MissedGate.in(run.scenario(), result);
  }

  /** Returns the layout, which so far has only the answer. */
  public SummaryLayout layout() {
    return layout;
  }

  /**
   * Adds the evidence, and returns the layout.
   *
   * @param account records the run; is called only if the evidence needs that
   */
  public SummaryLayout withEvidence(Supplier<Optional<ExplanationInput>> account) {
    if (showsSteps()) {
      account
          .get()
          .map(recorded -> FailureSummary.of(recorded, run.names()))
          .orElseGet(() -> FailureSummary.of(result, run.names()))
          .addTo(layout);
      layout.evidence(rows -> {
        new CheckListPrinter(rows, run, ink).writeWithoutVerdict();
        new OperationSummaryPrinter(rows, run).writeDuplicatesAndDataLoss();
      });
    } else {
      layout.evidence(this::checks);
      if (result.notes().schedule().isEmpty()) {
        layout.evidence(this::faults).evidence(this::figures);
      }
    }
    return layout.evidence(this::diagnostics).evidence(this::missingGates);
  }

  private void checks(Rows rows) {
    new CheckListPrinter(rows, run, ink).write(answer());
    rows.sentences(
        "undecided",
        result.undecided().stream().skip(result.violations().isEmpty() ? 1 : 0).toList());
    ProgramOutputFormatter.diagnosis(rows, 4, result.notes().diagnosis());
  }

  private void faults(Rows rows) {
    new FaultEffectPrinter(rows, run).write();
  }

  private void figures(Rows rows) {
    new OperationSummaryPrinter(rows, run).write(answer().orElse(""));
    rows.row("network", NetworkLossFormatter.of(run));
    for (MetricReportSection.Position position : MetricReportSection.Position.values()) {
      MetricsPrinter.sections(rows, result.measurements(), position, ink);
    }
    MetricsPrinter.write(rows, ungatedFigures(), ink, Verbosity.NORMAL);
    ErrorBudgetPrinter.write(rows, result);
    for (RunSummaryPlugin plugin : PluginLoader.providers(RunSummaryPlugin.class)) {
      Stream.of(Position.values()).forEach(position -> plugin.write(position, rows, run, ink));
    }
  }

  private Measurements ungatedFigures() {
    Set<String> gated =
        run.scenario().thresholds().stream()
            .filter(MetricThreshold.class::isInstance)
            .map(gate -> ((MetricThreshold) gate).metricName())
            .collect(Collectors.toSet());
    return new Measurements(
        result.measurements().withoutInapplicable().values().stream()
            .filter(value ->
                !value.metric().subject().isSystem() || !gated.contains(value.metric().name()))
            .toList(),
        List.of());
  }

  private void missingGates(Rows rows) {
    UncheckedProblems problems = run.uncheckedProblems();
    if (!showsSteps() && !problems.yaml().isEmpty()) {
      rows.line(2, problems.instruction());
      problems
          .yamlInOneLine()
          .filter(line -> line.length() <= Rows.WIDTH)
          .map(List::of)
          .orElseGet(problems::yaml)
          .forEach(line -> rows.line(2, line));
    }
  }

  private void diagnostics(Rows rows) {
    if (!showsSteps()) {
      boolean hasHeadline = answer().equals(header.uncheckedProblems());
      UncheckedProblemPrinter.writeBesideHeadline(rows, run.uncheckedProblems(), hasHeadline);
    }
    DiagnosticPrinter.writeAll(rows, run.diagnosticsBesideProblems());
    RunSummaryFormatter.earlierSemantics(run).ifPresent(words -> rows.row("semantics", words));
    run.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
  }
}
