package dev.faultline.output.sweep;

import dev.faultline.comparison.RankedFigure;
import dev.faultline.diagnostic.Severity;
import dev.faultline.output.terminal.DiagnosticPrinter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Lays out the default output of {@code sweep}. {@link SweepSummary} has every figure. */
public final class ConciseSweepSummary {
  private final SweepReport report;
  private final SweepResult result;
  private final TerminalStyle ink;
  private final boolean failsOnMiss;
  private final SweepConclusion conclusion;
  private final ConciseSweepTable table;

  private ConciseSweepSummary(SweepReport report, TerminalStyle ink, boolean failsOnMiss) {
    this.report = report;
    this.result = report.result();
    this.ink = ink;
    this.failsOnMiss = failsOnMiss;
    this.conclusion = SweepConclusion.of(report, failsOnMiss);
    this.table = new ConciseSweepTable(result, conclusion.figure());
  }

  /**
   * Returns the summary, to which the caller adds the files.
   *
   * @param withSeeds returns the command of the same sweep under a number of seeds, if it may run
   */
  public static SummaryLayout of(
      SweepReport report,
      TerminalStyle ink,
      boolean failsOnMiss,
      IntFunction<Optional<String>> withSeeds) {
    return new ConciseSweepSummary(report, ink, failsOnMiss).layout(withSeeds);
  }

  private SummaryLayout layout(IntFunction<Optional<String>> withSeeds) {
    SummaryLayout layout =
        new SummaryLayout(
                ink,
                SweepSummary.verdict(report, ink, failsOnMiss),
                conclusion.sentence() + reservations(conclusion.sentence()))
            .context(context())
            .evidence(this::writeTable)
            .evidence(rows ->
                ownFigures(result)
                    .ifPresent(figures -> SweepSummary.writeLines(figures, rows, ink)))
            .evidence(this::writeProblems);
    // A missed gate is a result, unless the sweep fails because of it.
    result.examples().stream()
        .filter(example -> failsOnMiss || example.run().standing() != CheckStatus.MISSED)
        .findFirst()
        .or(() -> result.examples().stream().findFirst())
        .ifPresent(example -> layout.next("Reproduce", report.replay(example)));
    if (conclusion.needsMoreSeeds()
        && result.sweep().seeds().count() < RankedFigure.SEEDS_FOR_RANK_TEST) {
      withSeeds
          .apply(RankedFigure.SUGGESTED_SEEDS)
          .ifPresent(command -> layout.next("More seeds", command));
    }
    return layout;
  }

  /** The first line is all that {@code --quiet} prints, so it must not read as an all-clear. */
  private String reservations(String sentence) {
    String untested = "a fault never acted";
    boolean isUntested =
        result.points().anyMatch(PointResult::holdsUntested) && !sentence.contains(untested);
    return (isUntested ? "; " + untested : "")
        + (report.problems().isEmpty() ? "" : "; unchecked problems");
  }

  private String context() {
    long seeds = result.sweep().seeds().count();
    return result.sweep().name()
        + (seeds == 1
            ? ", seed " + result.sweep().seeds().first() + "."
            : ", "
                + NumberFormats.count(seeds, "seed")
                + (table.showsLatency() ? ": median latencies; " : ": ")
                + "✓ means that every seed passes.");
  }

  private void writeTable(Rows rows) {
    SweepSummary.writeLines(table.table(), rows, ink);
    table.legend().forEach(line -> rows.line(2, ink.faint(line)));
  }

  /** Without a gate, a system's own figures may be what the sweep is for. */
  static Optional<SweepSummaryTable> ownFigures(SweepResult result) {
    return result.sweep().points().stream()
            .allMatch(point -> point.scenario().thresholds().isEmpty())
        ? Stream.concat(
                SweepSummaryTable.sections(result).stream(),
                SweepMetricTables.of(result).tables().stream())
            .findFirst()
        : Optional.empty();
  }

  private void writeProblems(Rows rows) {
    for (SweepResult.Row example : result.examples()) {
      RunSummary run = example.run();
      // The table has the median of the seeds, and a second number would seem to contradict it.
      if (run.standing() != CheckStatus.MISSED || !table.shows(run.failed().getFirst())) {
        rows.row(
            run.standing() == CheckStatus.BROKEN ? "violated" : run.standing().word(),
            place(example) + run.why());
      }
    }
    rows.sentences("never acted", report.idleFaults());
    rows.sentences("unchecked", report.problemSentences(this::place));
    DiagnosticPrinter.write(
        rows,
        report.otherDiagnostics().except(report.beforeRuns().all()::contains),
        Severity.ERROR,
        Severity.WARNING);
    rows.sentences("note", report.caveats());
    report.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
  }

  private String place(SweepResult.Row row) {
    Grid grid = result.sweep().grid();
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < grid.axes().size(); i++) {
      parts.add(grid.name(grid.axes().get(i)) + " " + row.point().values().get(i));
    }
    if (result.sweep().seeds().count() > 1) {
      parts.add("seed " + row.run().seed());
    }
    return parts.isEmpty() ? "" : String.join(", ", parts) + ": ";
  }
}
