package dev.faultline.cli.fuzz;

/**
 * @deprecated Use {@link FuzzFailureFormatter}.
 */
@Deprecated
public final class FailureText extends FuzzFailureFormatter {
  private FailureText() {}
}
