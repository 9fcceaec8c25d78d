package dev.faultline.campaign.run;

import org.apiguardian.api.API;

/** How a seed ended, as a campaign counts it. */
@API(status = API.Status.STABLE)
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
