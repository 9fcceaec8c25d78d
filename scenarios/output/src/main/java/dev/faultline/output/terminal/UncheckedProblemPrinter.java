package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.reports.problems.UncheckedProblems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the problems that no check covers, and the gates that would. */
public final class UncheckedProblemPrinter {
  private static final String LABEL = "unchecked";

  private UncheckedProblemPrinter() {}

  /** Adds the details of a run's headline. Other problems without a gate have rows of their own. */
  static void write(Rows rows, UncheckedProblems problems) {
    if (problems.yaml().isEmpty()) {
      return;
    }
    rows.sentences(
            LABEL,
            problems.all().stream()
                .filter(problem -> problem.gate().isPresent())
                .map(UncheckedProblem::sentence)
                .toList())
        .row("", problems.instruction())
        .row("", problems.yaml())
        .gap();
  }

  /** Adds only what the headline and the figures do not say. */
  static void writeBesideHeadline(Rows rows, UncheckedProblems problems, boolean hasHeadline) {
    List<UncheckedProblem> all = problems.all();
    int named = hasHeadline ? UncheckedProblems.IN_HEADLINE : 0;
    rows.sentences(
        LABEL,
        all.stream()
            .filter(each ->
                each.gate().isPresent() || each.kind().equals(UncheckedProblem.LONG_START_UP))
            .filter(each ->
                all.indexOf(each) >= named
                    || (each.cause().isPresent()
                        && !each.kind().equals(UncheckedProblem.AVAILABILITY)))
            .map(UncheckedProblem::sentence)
            .toList());
  }

  /** Adds problems of several runs, which are already worded, and each of their gates once. */
  public static void write(Rows rows, List<String> sentences, List<UncheckedProblem> problems) {
    rows.sentences(LABEL, sentences);
    Map<String, String> gateByKind = new LinkedHashMap<>();
    for (UncheckedProblem problem : problems) {
      problem.gate().ifPresent(gate -> gateByKind.putIfAbsent(problem.kind(), "  - " + gate));
    }
    if (!gateByKind.isEmpty()) {
      rows.row("", "to fail such runs, add to checks:").row("", List.copyOf(gateByKind.values()));
    }
  }

  /** Adds the problems and the other diagnostics of runs that are shown side by side. */
  static void compared(Rows rows, List<String> names, List<CompletedRun> runs) {
    List<UncheckedProblems> problems = runs.stream().map(CompletedRun::uncheckedProblems).toList();
    write(
        rows,
        MetricsPrinter.attributed(
            names,
            i ->
                problems.get(i).all().stream()
                    .filter(problem -> UncheckedProblem.hasOwnRows(problem.diagnostic()))
                    .map(UncheckedProblem::sentence)
                    .toList()),
        problems.stream().flatMap(each -> each.all().stream()).toList());
    DiagnosticPrinter.compared(rows, names, runs);
  }
}
