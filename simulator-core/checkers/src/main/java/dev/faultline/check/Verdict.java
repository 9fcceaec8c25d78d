package dev.faultline.check;

import org.apiguardian.api.API;

/** How a check, a run or a campaign ended. */
@API(status = API.Status.STABLE)
public enum Verdict {
  /** Every check was evaluated and passed. */
  PASS,
  /** A check failed. */
  VIOLATION,
  /** The result is inconclusive: a limit was hit, a checker gave up, or nothing happened. */
  UNDECIDED
}
