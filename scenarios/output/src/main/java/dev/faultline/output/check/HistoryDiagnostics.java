package dev.faultline.output.check;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;
import java.util.List;

/** Gives ids to the warnings of {@code check}, which readers and checkers report as texts. */
final class HistoryDiagnostics {
  static final DiagnosticType UNCERTAIN_INPUT =
      new DiagnosticType(
          "check/uncertain-input",
          Kind.WEAK_EVIDENCE,
          "Something had to be guessed or was doubtful in reading the history.");
  static final DiagnosticType LIMITED_EVIDENCE =
      new DiagnosticType(
          "check/limited-evidence",
          Kind.WEAK_EVIDENCE,
          "No violation of a model is reported, but the check may have missed or tolerated one.");
  static final DiagnosticType QUALIFIED_VIOLATION =
      new DiagnosticType(
          "check/qualified-violation",
          Kind.WEAK_EVIDENCE,
          "A violation rests on an assumption or a guess, or Jepsen's checkers would not report it.");

  private HistoryDiagnostics() {}

  static Diagnostic ofInput(String warning) {
    return UNCERTAIN_INPUT.of(warning);
  }

  static List<Diagnostic> of(HistoryReport report) {
    DiagnosticType type =
        report.verdict() == Verdict.VIOLATION ? QUALIFIED_VIOLATION : LIMITED_EVIDENCE;
    return report.warnings().stream()
        .map(text -> type.of(text).withSubject(report.model().key()))
        .toList();
  }
}
