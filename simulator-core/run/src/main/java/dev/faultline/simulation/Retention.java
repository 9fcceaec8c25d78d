package dev.faultline.simulation;

/** How much of its operation history a run keeps; this does not affect the run. */
public enum Retention {
  /** Keeps every operation. */
  FULL,
  /** Keeps only counts and histograms, unless a check reads individual operations. */
  SUMMARY
}
