package dev.faultline.cli.terminal;

import dev.faultline.execution.CompletedRun;

/**
 * @deprecated Use {@link RunSummaryFormatter}.
 */
@Deprecated
public final class Summary {
  private Summary() {}

  public static String of(CompletedRun run, Ink ink) {
    return RunSummaryFormatter.of(run, ink);
  }
}
