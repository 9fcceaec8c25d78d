package dev.faultline.simulation;

import org.apiguardian.api.API;

/** How much of its operation history a run keeps; this does not affect the run. */
@API(status = API.Status.STABLE)
public enum Retention {
  /** Keeps every operation. */
  FULL,
  /** Keeps only counts and histograms, unless a check reads individual operations. */
  SUMMARY
}
