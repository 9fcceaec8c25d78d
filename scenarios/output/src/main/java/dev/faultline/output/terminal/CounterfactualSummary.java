package dev.faultline.output.terminal;

import dev.faultline.comparison.Measures;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.execution.FirstDifference;
import dev.faultline.scenario.Expectation;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Formats a what-if replay: the recorded run next to the modified one. */
public final class CounterfactualSummary {
  /** The name of the recorded run in JSON and in folder names. */
  public static final String WAS = "as it was";

  /** The name of the modified run in JSON and in folder names. */
  public static final String WOULD = "as it would have been";

  public static final String RECORDED = "recorded";
  public static final String MODIFIED = "modified";

  private static final int LABEL_WIDTH = 10;

  private final TerminalStyle ink;
  private final CompletedRun recorded;
  private final CompletedRun modified;
  private final Rows rows;

  private CounterfactualSummary(
      CompletedRun recorded, CompletedRun modified, Rows rows, TerminalStyle ink) {
    this.ink = ink;
    this.recorded = recorded;
    this.modified = modified;
    this.rows = rows;
  }

  /**
   * Returns the default summary, whose verdict is that of the modified run.
   *
   * @param failure is asked if the modified run has a violation
   */
  public static SummaryLayout concise(
      CompletedRun recorded,
      CompletedRun modified,
      List<String> whatIf,
      Supplier<FailureSummary> failure,
      TerminalStyle ink) {
    String change = "with " + String.join(" ", whatIf) + "; the recorded run " + outcome(recorded);
    Optional<String> problem =
        modified.result().violations().stream()
            .findFirst()
            .map(first -> FailureSummary.answer(first, modified.names()))
            .or(() -> modified.result().undecided().stream().findFirst());
    SummaryLayout layout =
        new SummaryLayout(ink, verdictWord(modified, ink), problem.orElse(change))
            .context(
                recorded.scenario().name()
                    + ", seed "
                    + recorded.result().seed()
                    + (problem.isPresent() ? ", " + change : ""));
    Expectation expected = modified.scenario().expect();
    if (!(expected instanceof Expectation.Pass) && !modified.meetsExpectation()) {
      layout.context("Expected " + expected.describe());
    }
    boolean hasNoEffect =
        recorded.result().fingerprint() == modified.result().fingerprint()
            && Measures.of(recorded.result()).equals(Measures.of(modified.result()));
    if (hasNoEffect) {
      layout.context("The change has no effect on this run.");
    }
    if (!modified.result().violations().isEmpty()) {
      failure.get().addTo(layout);
    }
    if (!hasNoEffect) {
      layout.evidence(rows -> new CounterfactualTable(recorded, modified).write(rows));
    }
    return layout.evidence(rows -> {
      int inAnswer = modified.result().violations().isEmpty() ? 1 : 0;
      rows.sentences("undecided", modified.result().undecided().stream().skip(inAnswer).toList());
      UncheckedProblemPrinter.compared(
          rows, List.of(RECORDED, MODIFIED), List.of(recorded, modified));
    });
  }

  private static String outcome(CompletedRun run) {
    return switch (run.result().verdict()) {
      case PASS -> "passed";
      case VIOLATION -> "violated " + String.join(", ", ComparisonSummary.violatedChecks(run));
      case UNDECIDED -> "was undecided";
    };
  }

  /**
   * Returns the verbose summary.
   *
   * @param whatIf the changed settings
   * @param parting the first difference; empty if the runs match throughout the fault phase
   */
  public static String of(
      CompletedRun recorded,
      CompletedRun modified,
      List<String> whatIf,
      Optional<FirstDifference> parting,
      TerminalStyle ink) {
    CounterfactualSummary summary =
        new CounterfactualSummary(recorded, modified, new Rows(ink), ink);
    summary.write(whatIf, parting);
    return summary.rows.toString();
  }

  private void write(List<String> whatIf, Optional<FirstDifference> parting) {
    String seed = "  seed " + recorded.result().seed();
    rows.line(0, ink.strong(recorded.scenario().name()) + seed + "  " + String.join(" ", whatIf));
    rows.gap();
    new CounterfactualTable(recorded, modified).write(rows);
    rows.gap();
    rows.row("verdict", List.of(verdict(RECORDED, recorded), verdict(MODIFIED, modified)));
    UncheckedProblemPrinter.compared(
        rows, List.of(RECORDED, MODIFIED), List.of(recorded, modified));
    fingerprints();
    parting.ifPresent(this::parting);
    rows.row("network", NetworkLossFormatter.of(recorded));
    new InjectedFaultPrinter(rows, recorded.result(), recorded.names()).write();
  }

  private String verdict(String name, CompletedRun run) {
    List<String> broken = ComparisonSummary.violatedChecks(run);
    return Rows.pad(name, LABEL_WIDTH)
        + verdictWord(run, ink)
        + (broken.isEmpty() ? "" : ": " + String.join(", ", broken));
  }

  private static String verdictWord(CompletedRun run, TerminalStyle ink) {
    return ComparisonTable.coloured(run, ComparisonTable.verdict(run), ink);
  }

  private void fingerprints() {
    String one = FingerprintFormat.text(recorded.result().fingerprint());
    String other = FingerprintFormat.text(modified.result().fingerprint());
    rows.row(
        "fingerprint",
        one.equals(other)
            ? "the same, " + one + ": the change has no effect"
            : "different, as expected: " + other + " instead of " + one);
  }

  private void parting(FirstDifference found) {
    rows.row(
        "first differs",
        List.of(
            "in event "
                + NumberFormats.count(found.event())
                + " at "
                + NumberFormats.moment(found.time()),
            Rows.pad(RECORDED, LABEL_WIDTH) + found.first(),
            Rows.pad(MODIFIED, LABEL_WIDTH) + found.second()));
  }
}
