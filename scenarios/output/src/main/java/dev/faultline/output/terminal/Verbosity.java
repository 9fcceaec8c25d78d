package dev.faultline.output.terminal;

/** How much of its result a command prints. It changes no file, JSON or exit code. */
public enum Verbosity {
  /** Only the line with the verdict. */
  QUIET,

  /** The answer, its evidence and the next step, with all bad news. */
  NORMAL,

  /** Every figure, and the method. */
  VERBOSE
}
