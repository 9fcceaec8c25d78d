package dev.faultline.output.terminal;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.CompletedRun;
import dev.faultline.values.AbbreviatedLists;
import java.util.List;
import java.util.Optional;

/** Prints diagnostics and the scope of a model in summaries. */
public final class DiagnosticPrinter {
  private static final int MAX_SHOWN = 20;
  private static final String NOT_MODELLED = "not modelled";

  private DiagnosticPrinter() {}

  /** Adds a row for each of these severities. */
  public static void write(Rows rows, Diagnostics diagnostics, Severity... severities) {
    for (Severity severity : severities) {
      write(rows, severity, sentences(diagnostics, severity));
    }
  }

  /** Adds the rows of all severities. */
  public static void writeAll(Rows rows, Diagnostics diagnostics) {
    write(rows, diagnostics, Severity.ERROR, Severity.WARNING, Severity.NOTE);
  }

  /** Adds the diagnostics of runs that are shown side by side, each after its runs' names. */
  static void compared(Rows rows, List<String> names, List<CompletedRun> runs) {
    List<Diagnostics> all = runs.stream().map(CompletedRun::diagnosticsBesideProblems).toList();
    for (Severity severity : List.of(Severity.ERROR, Severity.WARNING, Severity.NOTE)) {
      write(rows, severity, MetricsPrinter.attributed(names, i -> sentences(all.get(i), severity)));
    }
    runs.stream()
        .flatMap(run -> run.scope().stream())
        .distinct()
        .forEach(scope -> write(rows, scope));
  }

  /** Returns the words for a headline, if there are errors: {@code with the error ID}. */
  public static Optional<String> withErrors(List<Diagnostic> errors) {
    List<String> ids = errors.stream().map(Diagnostic::id).distinct().toList();
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (ids.size() == 1 ? "with the error " : "with the errors ") + String.join(", ", ids));
  }

  /** Adds the main omissions of a model, in one line. */
  public static void write(Rows rows, ModelScope scope) {
    rows.row(NOT_MODELLED, scope.mainOmissions(Rows.VALUE_WIDTH));
  }

  private static void write(Rows rows, Severity severity, List<String> sentences) {
    rows.sentences(
        severity.word(), AbbreviatedLists.lines(sentences, MAX_SHOWN, sentence -> sentence));
  }

  private static List<String> sentences(Diagnostics diagnostics, Severity severity) {
    return diagnostics.with(severity).stream().map(Diagnostic::toString).toList();
  }
}
