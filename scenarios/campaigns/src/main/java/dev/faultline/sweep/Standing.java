package dev.faultline.sweep;

import java.util.Locale;

/** How the checks of a run ended, from the best to the gravest. */
public enum Standing {
  /** All of them hold. */
  HOLD,
  /** None failed, but a bound was hit, a check gave up, or nothing happened. */
  UNDECIDED,
  /**
   * Only thresholds failed, overload kept the system from recovering, or clients were too few for
   * the load: what a sweep is there to find.
   */
  MISSED,
  /** A rule failed that no load or setting excuses. */
  BROKEN;

  /** In tables. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
