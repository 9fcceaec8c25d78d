package dev.faultline.output.sweep;

import dev.faultline.output.terminal.DiagnosticPrinter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.UncheckedProblemPrinter;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Formats the summary of a sweep with {@code --verbose}. */
public final class SweepSummary {
  private static final int MAX_ROWS = 20;

  private SweepSummary() {}

  /** Returns the summary; with {@code failsOnMiss}, a missed threshold counts as a failure. */
  public static Rows of(SweepReport report, TerminalStyle ink, boolean failsOnMiss) {
    SweepResult result = report.result();
    Rows rows = new Rows(ink);
    String title =
        ink.strong(result.sweep().name())
            + "  "
            + report.extent()
            + report.withErrors().map(errors -> " · " + ink.bad(errors)).orElse("")
            + (result.points().anyMatch(PointResult::holdsUntested)
                ? " · " + ink.doubtful("a fault never acted")
                : "")
            + (report.problems().isEmpty() ? "" : " · " + ink.doubtful("unchecked problems"));
    rows.line(0, verdict(report, ink, failsOnMiss) + "  " + title).gap();
    List<String> idle = report.idleFaults();
    if (!idle.isEmpty()) {
      rows.row("never acted", idle).gap();
    }
    Optional<SweepSummaryTable> cases = SweepSummaryTable.cases(result);
    cases.ifPresent(table -> table(table, rows, ink));
    SweepSummaryTable overview = SweepSummaryTable.overview(result);
    table(overview, rows, ink);
    SweepSummaryTable.worstSpans(result).ifPresent(spans -> table(spans, rows, ink));
    SweepSummaryTable.faultImpact(result).ifPresent(impact -> table(impact, rows, ink));
    SweepSummaryTable.errorBudget(result).ifPresent(budget -> table(budget, rows, ink));
    SweepSummaryTable.sections(result).forEach(each -> table(each, rows, ink));
    SweepMetricTables figures = SweepMetricTables.of(result);
    figures.tables().forEach(each -> table(each, rows, ink));
    rows.sentences("figures", figures.remarks());
    if (cases.isPresent()
        && result.points().anyMatch(point -> point.standing() != CheckStatus.HOLD)) {
      rows.row(SweepSummaryTable.MARK, "not all checks hold");
    }
    if (cases.isPresent() && result.points().anyMatch(PointResult::holdsUntested)) {
      rows.row(SweepSummaryTable.UNTESTED, "the checks hold, but a fault never acted");
    }
    if (result.rows().anyMatch(row -> row.run().succeeded() < row.run().due())) {
      rows.row(
          "percentiles", "count failed operations as the slowest, unlike those that `run` prints");
    }
    if (overview.rows().stream().anyMatch(row -> row.contains(SweepSummaryTable.FAILED))) {
      rows.row(SweepSummaryTable.FAILED, "too few operations succeeded to reach this percentile");
    }
    if (result.sweep().isOneLine()) {
      rows.row(
          "checks hold",
          result.lines().getFirst().holding(result.sweep().grid().along().orElseThrow()));
    }
    report.answerForAllCases().ifPresent(answer -> rows.row("checks hold", answer));
    if (failsOnMiss && result.failures() > 0) {
      rows.row(
          "failed",
          NumberFormats.count(result.failures())
              + " of "
              + NumberFormats.count(result.sweep().size(), "run")
              + " did not end as expected");
    }
    UncheckedProblemPrinter.write(rows, report.problemSentences(), report.problems());
    DiagnosticPrinter.writeAll(
        rows, report.otherDiagnostics().except(report.beforeRuns().all()::contains));
    report.notes().forEach(note -> rows.row("note", note));
    report.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
    for (SweepResult.Row example : result.examples()) {
      rows.row(example.run().standing().word(), example.run().why())
          .whole("replay", report.replay(example));
    }
    return rows;
  }

  /** Returns the figures that {@code --watch} compares, by name, the most important first. */
  public static SequencedMap<String, String> mainFigures(SweepResult result) {
    return SweepSummaryTable.figures(result);
  }

  private static void table(SweepSummaryTable table, Rows rows, TerminalStyle ink) {
    writeLines(table, rows, ink);
    rows.gap();
  }

  static void writeLines(SweepSummaryTable table, Rows rows, TerminalStyle ink) {
    List<String> lines = table.aligned();
    rows.line(2, ink.faint(lines.getFirst()));
    lines.stream().skip(1).limit(MAX_ROWS).forEach(line -> rows.line(2, line));
    if (lines.size() > MAX_ROWS + 1) {
      rows.line(2, "and " + NumberFormats.count(lines.size() - 1L - MAX_ROWS) + " more");
    }
  }

  static String verdict(SweepReport report, TerminalStyle ink, boolean failsOnMiss) {
    SweepResult result = report.result();
    if (result.hasUnexpected(CheckStatus.BROKEN)) {
      return ink.bad("VIOLATION");
    }
    if ((failsOnMiss && result.failures() > 0) || report.diagnostics().hasErrors()) {
      return ink.bad("FAILED");
    }
    if (!result.isComplete()) {
      return ink.doubtful("UNFINISHED");
    }
    return result.hasUnexpected(CheckStatus.UNDECIDED)
        ? ink.doubtful("UNDECIDED")
        : ink.good("DONE");
  }
}
