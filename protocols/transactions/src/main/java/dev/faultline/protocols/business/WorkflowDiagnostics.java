package dev.faultline.protocols.business;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/**
 * The types of diagnostic of a workflow. All protocols that run one declare them all, so that a
 * scenario that names an id can be compared across protocols.
 */
public final class WorkflowDiagnostics {
  public static final DiagnosticType TIMED_OUT_STEP =
      new DiagnosticType(
          "workflow/timed-out-step",
          Kind.WEAK_EVIDENCE,
          "A step timed out, and the run assumes that it never takes effect afterwards.");
  public static final DiagnosticType HALF_DONE =
      new DiagnosticType(
          "workflow/half-done", Kind.EXPLANATION, "Steps of failed orders keep what they took.");
  public static final DiagnosticType DUPLICATE_STEPS =
      new DiagnosticType(
          "workflow/duplicate-steps",
          Kind.EXPLANATION,
          "Steps of completed orders took effect more than once.");
  public static final DiagnosticType PROBE_ORDERS =
      new DiagnosticType(
          "workflow/probe-orders",
          Kind.EXPLANATION,
          "Only orders of the recovery phase, which the figures leave out, were not compensated.");

  private WorkflowDiagnostics() {}
}
