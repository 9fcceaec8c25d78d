package dev.faultline.family.services.importer;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of the command {@code import}. */
final class ImportDiagnostics {
  static final DiagnosticType CALL_GRAPH =
      new DiagnosticType(
          "import/call-graph",
          Kind.WEAK_EVIDENCE,
          "The imported call graph probably lacks calls, or has too many.");
  static final DiagnosticType SUSPICIOUS_INPUT =
      new DiagnosticType(
          "import/suspicious-input",
          Kind.NO_EFFECT,
          "A manifest seems not to do what was meant, such as with a misspelled field, a wrong unit or a broken reference.");
  static final DiagnosticType NOT_SIMULATED =
      new DiagnosticType(
          "import/not-simulated",
          Kind.NO_EFFECT,
          "An object, field or alert that can decide a result is not simulated.");
  static final DiagnosticType TRACE_MISMATCH =
      new DiagnosticType(
          "import/trace-mismatch",
          Kind.DIFFERENCE,
          "The scenario differs from the traces, or the traces from the manifests.");

  private ImportDiagnostics() {}

  /** What is not simulated needs none, because the section {@code imported} has it. */
  static boolean needsComment(Diagnostic warning) {
    return !NOT_SIMULATED.matches(warning);
  }
}
