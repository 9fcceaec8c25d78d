package dev.faultline.metrics;

/**
 * A service dip after the first fault that is attributed to no fault, and so appears in no {@link
 * FaultImpact}. Times are virtual nanoseconds.
 */
public record UnexplainedLoss(long from, long to, long lost) {

  /** The minimum number of lost operations to report; fewer may be noise. */
  static final int MIN_LOST = 10;
}
