package dev.faultline.program.wire;

/** What an assertion in a guest's code demands. */
public enum AssertionKind {
  ALWAYS,
  ALWAYS_OR_UNREACHABLE,
  UNREACHABLE,
  SOMETIMES,
  REACHABLE;

  /** Returns whether it demands that something happens, and so cannot fail a single run. */
  public boolean isGoal() {
    return this == SOMETIMES || this == REACHABLE;
  }
}
