package dev.faultline.histories;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a report in plain text of bounded length, for a failed test. */
record AssertionMessageBuilder(RecordedHistory history, HistoryReport report) {
  private static final int MAX_ITEMS = 12;
  private static final int MAX_LINE_LENGTH = 500;

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        report.verdict()
            + " "
            + report.model().key()
            + report.reason().map(": "::concat).orElse(""));
    for (Finding finding : report.findings()) {
      lines.add(finding.title() + ": " + finding.summary());
      addFirst(lines, finding.witnesses(), this::witness);
      addFirst(lines, finding.dependencies(), edge -> dependency(finding, edge));
    }
    Stream.concat(report.warnings().stream(), history.warnings().stream())
        .forEach(warning -> lines.add("warning: " + warning));
    return lines.stream()
        .map(line -> ParsedValueHelpers.shorten(line, MAX_LINE_LENGTH))
        .collect(Collectors.joining("\n"));
  }

  private static <T> void addFirst(List<String> lines, List<T> items, Function<T, String> text) {
    items.stream().limit(MAX_ITEMS).forEach(item -> lines.add("  " + text.apply(item)));
    if (items.size() > MAX_ITEMS) {
      lines.add("  and " + (items.size() - MAX_ITEMS) + " more");
    }
  }

  private String witness(Finding.Witness witness) {
    Operation operation = witness.operation();
    String outcome =
        switch (operation.outcome()) {
          case Outcome.Ok<?> ok -> "";
          case Outcome.Failed<?> failed -> " (failed)";
          case Outcome.Unknown<?> unknown -> " (unknown)";
        };
    String place = (history.format().isPresent() ? "line " : "event ") + history.line(operation);
    String steps = String.join("; ", witness.steps()) + outcome;
    return String.join("  ", witness.label(), "process " + operation.process(), place, steps);
  }

  private static String dependency(Finding finding, Finding.Dependency edge) {
    String from = finding.witnesses().get(edge.from()).label();
    String to = finding.witnesses().get(edge.to()).label();
    return from + " precedes " + to + ", because " + edge.explanation() + ".";
  }
}
