package dev.faultline.program.rewrite;

/** What a rewritten class reports about itself. No probe changes a run. */
public enum Probes {
  /** For libraries. */
  NONE,
  /** For the user's own code, whose switch points can trigger faults. */
  SWITCH_POINTS,
  /** For that code in campaigns, which also measure coverage. */
  SWITCH_POINTS_AND_BLOCKS;

  /** Returns the probes for a class that would be too large with these. */
  Probes fewer() {
    return this == SWITCH_POINTS_AND_BLOCKS ? SWITCH_POINTS : NONE;
  }
}
