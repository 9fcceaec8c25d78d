package dev.faultline.simulation;

/** What a run keeps of its operations. Nothing that happens in it depends on that. */
public enum Retention {
  /** Each of them. */
  FULL,
  /** Counts and histograms, unless a check reads single operations. */
  SUMMARY
}
