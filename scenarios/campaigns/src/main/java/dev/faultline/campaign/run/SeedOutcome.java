package dev.faultline.campaign.run;

/** How a seed ended, as a campaign counts it. */
public enum SeedOutcome {
  /** The system did some work, and every evaluated check passed. */
  PASSED,
  /** A check was violated. */
  FAILED,
  /** The run hit one of its resource limits, or a check could not reach a verdict. */
  UNDECIDED,
  /** No operation succeeded before the recovery phase, so the run tested little. */
  IDLE
}
