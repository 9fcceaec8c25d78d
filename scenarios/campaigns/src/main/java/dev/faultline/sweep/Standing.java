package dev.faultline.sweep;

import java.util.Locale;

/** The check status of a run, ordered from best to most severe. */
public enum Standing {
  /** All checks pass. */
  HOLD,
  /** None failed, but a bound was hit, a check gave up, or nothing happened. */
  UNDECIDED,
  /**
   * Only thresholds failed, overload kept the system from recovering, or clients were too few for
   * the load: what a sweep is there to find.
   */
  MISSED,
  /** An invariant was violated, which no load or setting excuses. */
  BROKEN;

  /** Returns the name that tables show. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
