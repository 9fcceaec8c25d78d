package dev.faultline.execution;

/**
 * @deprecated Use {@link TraceStepFormatter}.
 */
@Deprecated
public final class StepText extends TraceStepFormatter {
  private StepText() {}
}
