package dev.faultline.output.terminal;

import dev.faultline.reports.anomaly.AnomalyView;
import dev.faultline.reports.anomaly.AnomalyView.Edge;
import dev.faultline.reports.anomaly.AnomalyView.Vertex;
import dev.faultline.reports.anomaly.HistoryReportView;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the findings of a history checker: their operations, and their dependencies in prose. */
record HistoryAnomalyPrinter(Rows rows, int indent) {
  private static final int MIN_TEXT_WIDTH = 40;

  /** Prints a report below a violation's headline, which already describes the first finding. */
  void belowHeadline(HistoryReportView report) {
    rows.gap();
    report.findings().stream().limit(1).forEach(this::evidence);
    rows.gap();
    if (report.findings().size() > 1) {
      hanging(
          Rows.pad("also found", Rows.NAME),
          report.findings().stream()
              .skip(1)
              .map(AnomalyView::title)
              .collect(Collectors.joining(", ")));
    }
    report.notes().forEach(note -> hanging(Rows.pad(note.label(), Rows.NAME), note.text()));
  }

  /** Prints a finding below its title. */
  void belowTitle(AnomalyView finding) {
    if (!finding.summary().isEmpty()) {
      sentence(finding.summary());
      rows.gap();
    }
    evidence(finding);
  }

  private void evidence(AnomalyView finding) {
    operations(finding.operations());
    sentence(finding.omission());
    if (!finding.edges().isEmpty()) {
      rows.gap();
      for (Edge edge : finding.edges()) {
        hanging(cell(finding.edges(), edge, Edge::relation), edge.sentence());
      }
      sentence(finding.conclusion());
    }
  }

  private void operations(List<Vertex> all) {
    for (Vertex each : all) {
      hanging(
          cell(all, each, Vertex::label)
              + cell(all, each, Vertex::process)
              + cell(all, each, Vertex::place),
          String.join("; ", each.steps())
              + (each.outcome().equals("ok") ? "" : " → " + each.outcome()));
    }
  }

  private static <T> String cell(List<T> table, T row, Function<T, String> column) {
    int widest = table.stream().map(column).mapToInt(String::length).max().orElse(0);
    return Rows.pad(column.apply(row), widest + 2);
  }

  private void sentence(String text) {
    if (!text.isEmpty()) {
      hanging("", text);
    }
  }

  /** Prints a text after a prefix, wrapped with a hanging indent. */
  private void hanging(String prefix, String text) {
    int margin = indent + prefix.length();
    List<String> lines = Rows.wrap(text, Math.max(MIN_TEXT_WIDTH, Rows.WIDTH - margin));
    rows.line(indent, prefix + lines.getFirst());
    lines.stream().skip(1).forEach(line -> rows.line(margin, line));
  }
}
