package dev.faultline.cli;

/**
 * @deprecated Use {@link ExitReporter}.
 */
@Deprecated
public final class LastWords extends ExitReporter {
  private LastWords() {}
}
