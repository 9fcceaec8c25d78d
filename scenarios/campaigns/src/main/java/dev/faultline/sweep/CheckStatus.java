package dev.faultline.sweep;

import java.util.Locale;

/** The check status of a run, ordered from best to most severe. */
public enum CheckStatus {
  /** All checks pass. */
  HOLD,
  /**
   * No check failed, but the run hit a resource limit, a check reached no verdict, or nothing
   * happened.
   */
  UNDECIDED,
  /**
   * The run missed a performance target without violating an invariant: only thresholds failed,
   * overload kept the system from recovering, or there were too few clients for the load. Sweeps
   * exist to find these cases.
   */
  MISSED,
  /** An invariant was violated, which is a bug under any load or setting. */
  BROKEN;

  /** Returns the name that tables show. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
