package dev.faultline.output.sweep;

import dev.faultline.sweep.Axis;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a sweep as a Markdown report. */
final class SweepMarkdown {
  private static final String MEASURES =
      """
      Percentiles are of all scheduled operations, and medians over the seeds; "failed" says that \
      too few succeeded to reach one. Availability and the outages of a run are means over the seeds. \
      The worst span and the worst fault are those of the worst seed.\
      """;

  private SweepMarkdown() {}

  /** Returns the report, which links to the named charts in the same folder. */
  static String of(SweepReport report, List<String> charts) {
    SweepResult result = report.result();
    List<String> blocks = new ArrayList<>();
    blocks.add("# " + text(result.sweep().name()));
    blocks.add(report.extent() + " · faultline " + text(report.version()));
    blocks.add(code(report.command()));
    report.withErrors().ifPresent(errors -> blocks.add("**Failed** " + text(errors) + "."));
    report
        .problemSentences()
        .forEach(problem -> blocks.add("**Unchecked** " + text(problem) + "."));
    report.idleFaults().forEach(fault -> blocks.add("**Never acted:** " + text(fault) + "."));
    report
        .answerForAllCases()
        .ifPresent(answer -> blocks.add("Where all checks hold " + text(answer) + "."));
    SweepSummaryTable.cases(result)
        .ifPresent(cases ->
            blocks.addAll(
                List.of(
                    table(cases),
                    SweepSummaryTable.MARK
                        + ": not all checks hold. "
                        + SweepSummaryTable.UNTESTED
                        + ": a fault never acted.")));
    if (!result.sweep().isOneLine()) {
      blocks.add(table(SweepSummaryTable.overview(result)));
    }
    blocks.add(MEASURES);
    SweepSummaryTable.worstSpans(result).ifPresent(spans -> blocks.add(table(spans)));
    SweepSummaryTable.faultImpact(result).ifPresent(impact -> blocks.add(table(impact)));
    SweepSummaryTable.errorBudget(result).ifPresent(budget -> blocks.add(table(budget)));
    SweepSummaryTable.sections(result).forEach(each -> blocks.add(table(each)));
    SweepMetricTables figures = SweepMetricTables.of(result);
    figures.tables().forEach(each -> blocks.add(table(each)));
    figures.remarks().forEach(remark -> blocks.add("- " + text(remark)));
    report.otherDiagnostics().lines().forEach(line -> blocks.add("- " + text(line)));
    report.notes().forEach(note -> blocks.add("Note: " + note + "."));
    report
        .scope()
        .ifPresent(scope -> blocks.add("Not modelled: " + text(scope.describeNotModelled()) + "."));
    charts.forEach(chart -> blocks.add("![" + chart + "](" + chart + ".png)"));
    Grid grid = result.sweep().grid();
    grid.along()
        .ifPresent(
            along -> result.ranking().forEach(line -> blocks.addAll(section(line, grid, along))));
    for (SweepResult.Row row : result.examples()) {
      blocks.addAll(
          List.of(
              "## An example: " + row.run().standing().word(),
              text(row.run().why()),
              code(report.replay(row))));
    }
    return String.join("\n\n", blocks) + "\n";
  }

  private static List<String> section(Series line, Grid grid, Axis along) {
    return List.of(
        "## " + text(line.name().isEmpty() ? along.path() : line.name()),
        "All checks hold: " + text(line.holding(along)) + ".",
        table(SweepSummaryTable.of(line, grid)));
  }

  private static String table(SweepSummaryTable table) {
    List<String> lines = new ArrayList<>();
    for (List<String> row : table.rows()) {
      lines.add(
          row.stream().map(SweepMarkdown::text).collect(Collectors.joining(" | ", "| ", " |")));
    }
    lines.add(1, "|---|" + "--:|".repeat(table.rows().getFirst().size() - 2) + "---|");
    return String.join("\n", lines);
  }

  private static String text(String text) {
    return text.replaceAll("\\p{Cntrl}", " ").replaceAll("[\\\\`*_\\[\\]<>|&~#$]", "\\\\$0");
  }

  /** Formats an indented code block, because a value could close a fenced one. */
  private static String code(String command) {
    return command.indent(4).stripTrailing();
  }
}
