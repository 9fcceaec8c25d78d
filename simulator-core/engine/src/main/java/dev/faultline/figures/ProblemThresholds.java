package dev.faultline.figures;

/** Says how long an interruption or how large a loss has to be to be reported. */
public final class ProblemThresholds {
  /** A failover of up to this length is not reported, even if it is much of a short run. */
  public static final long BRIEF_NANOS = 5_000_000_000L;

  /** The share of the operations, or of the time, from which a loss is reported. */
  public static final double NOTABLE_SHARE = 0.1;

  private ProblemThresholds() {}

  /** Returns whether a part is at least a tenth of a whole that is not empty. */
  public static boolean isNotableShare(long part, long whole) {
    return whole > 0 && (double) part >= NOTABLE_SHARE * (double) whole;
  }

  /** Returns whether a time is more than brief, and over a tenth of the measured time. */
  public static boolean isNotable(long nanos, long measuredNanos) {
    return nanos > BRIEF_NANOS && (double) nanos > NOTABLE_SHARE * (double) measuredNanos;
  }

  /** Returns whether a time is more than brief, and over half of the measured time. */
  public static boolean isMost(long nanos, long measuredNanos) {
    return nanos > BRIEF_NANOS && nanos > measuredNanos / 2;
  }
}
