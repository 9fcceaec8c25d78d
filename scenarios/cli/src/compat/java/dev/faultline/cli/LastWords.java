package dev.faultline.cli;

/**
 * @deprecated Use {@link UnexpectedExitReporter}.
 */
@Deprecated
public final class LastWords extends UnexpectedExitReporter {
  private LastWords() {}
}
