package dev.faultline.output.check;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.output.record.ResultJson;
import dev.faultline.output.terminal.HistoryCheckSummary;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results of several histories for the terminal: a line for each, and a total. */
public final class HistoryCheckListFormatter {
  private static final String BAD_INPUT = "BAD INPUT";
  private static final int VERDICT_WIDTH = "PASS with warnings".length();
  private static final int MAX_WARNINGS = 10;

  private final TerminalStyle ink;
  private final int pathWidth;

  public HistoryCheckListFormatter(List<HistorySource> sources, TerminalStyle ink) {
    this.ink = ink;
    pathWidth = sources.stream().mapToInt(each -> each.path().toString().length()).max().orElse(0);
  }

  public String line(HistoryCheckOutcome outcome) {
    String path = outcome.source().path().toString();
    String start =
        verdict(outcome, ink)
            + " ".repeat(VERDICT_WIDTH + 2 - verdict(outcome, TerminalStyle.PLAIN).length())
            + path;
    String end =
        outcome instanceof CompletedHistoryCheck check
            ? " ".repeat(pathWidth + 2 - path.length())
                + (check.allModels() ? strongest(check) : models(check))
            : "";
    return new Rows(ink).line(0, start + end).toString();
  }

  private static String verdict(HistoryCheckOutcome outcome, TerminalStyle ink) {
    return outcome instanceof CompletedHistoryCheck check
        ? HistoryCheckSummary.verdict(
            ResultJson.word(check.verdict()), !check.warnings().isEmpty(), ink)
        : ink.bad(BAD_INPUT);
  }

  private static String strongest(CompletedHistoryCheck check) {
    String undecided =
        check.models(Verdict.UNDECIDED).stream()
            .map(ConsistencyModel::key)
            .collect(Collectors.joining(", "));
    return "strongest: "
        + check.describeStrongest()
        + (undecided.isEmpty() ? "" : " · undecided: " + undecided);
  }

  /** Names the models that have the history's verdict, each with its cause. */
  private static String models(CompletedHistoryCheck check) {
    return check.reports().stream()
        .filter(report -> report.verdict() == check.verdict())
        .map(HistoryCheckListFormatter::model)
        .collect(Collectors.joining(" · "));
  }

  private static String model(HistoryReport report) {
    return report.model().key()
        + (report.verdict() == Verdict.PASS ? "" : ": " + CompletedHistoryCheck.cause(report));
  }

  /** Returns the default summary: the worst verdict, and then the line of each history. */
  public SummaryLayout concise(
      List<HistoryCheckOutcome> outcomes, Optional<CompletedHistoryCheck> worst) {
    List<CompletedHistoryCheck> checks = HistoryCheckOutcome.completed(outcomes);
    boolean warned = checks.stream().anyMatch(check -> !check.warnings().isEmpty());
    String verdict =
        worst
            .filter(any -> checks.size() == outcomes.size())
            .map(
                check -> HistoryCheckSummary.verdict(ResultJson.word(check.verdict()), warned, ink))
            .orElse(ink.bad(BAD_INPUT));
    String answer =
        NumberFormats.count(outcomes.size())
            + (outcomes.size() == 1 ? " history: " : " histories: ")
            + String.join(", ", counts(outcomes));
    SummaryLayout layout =
        new SummaryLayout(ink, verdict, answer)
            .evidence(
                rows -> outcomes.forEach(outcome -> rows.line(2, line(outcome).stripTrailing())))
            .evidence(rows -> caveats(rows, checks));
    explanation(worst).ifPresent(command -> layout.next("Explain", command));
    return layout;
  }

  /** Returns the counts of the verdicts, the warnings, and how to see the worst in detail. */
  public String total(List<HistoryCheckOutcome> outcomes, Optional<CompletedHistoryCheck> worst) {
    Rows rows = new Rows(ink).gap().items("histories", counts(outcomes));
    caveats(rows, HistoryCheckOutcome.completed(outcomes));
    explanation(worst).ifPresent(command -> rows.whole("explain", command));
    return rows.toString();
  }

  private static Optional<String> explanation(Optional<CompletedHistoryCheck> worst) {
    return worst
        .filter(check -> check.verdict() != Verdict.PASS)
        .map(CompletedHistoryCheck::command);
  }

  private static List<String> counts(List<HistoryCheckOutcome> outcomes) {
    List<CompletedHistoryCheck> checks = HistoryCheckOutcome.completed(outcomes);
    List<String> counts = new ArrayList<>();
    counts.add(count(checks, Verdict.PASS) + " passed");
    counts.add(count(checks, Verdict.VIOLATION) + " violated");
    counts.add(count(checks, Verdict.UNDECIDED) + " undecided");
    if (checks.size() < outcomes.size()) {
      counts.add((outcomes.size() - checks.size()) + " not readable");
    }
    return counts;
  }

  private static void caveats(Rows rows, List<CompletedHistoryCheck> checks) {
    checks.stream()
        .flatMap(check -> check.input().scope().stream())
        .distinct()
        .forEach(scope -> rows.row("checked", scope));
    warnings(checks).forEach(warning -> rows.row("warning", warning));
  }

  private static long count(List<CompletedHistoryCheck> checks, Verdict verdict) {
    return checks.stream().filter(check -> check.verdict() == verdict).count();
  }

  /** Returns each warning once, with the first history that has it. */
  private static List<String> warnings(List<CompletedHistoryCheck> checks) {
    Map<String, List<String>> files = new LinkedHashMap<>();
    for (CompletedHistoryCheck check : checks) {
      for (String warning : check.warnings()) {
        files.computeIfAbsent(warning, absent -> new ArrayList<>()).add(check.file());
      }
    }
    int more = files.size() - MAX_WARNINGS;
    return Stream.concat(
            files.entrySet().stream()
                .limit(MAX_WARNINGS)
                .map(entry -> name(entry.getValue()) + ": " + entry.getKey()),
            more > 0 ? Stream.of("and " + more + " more; --json lists all") : Stream.empty())
        .toList();
  }

  private static String name(List<String> files) {
    return files.getFirst() + (files.size() == 1 ? "" : " and " + (files.size() - 1) + " more");
  }
}
