package dev.faultline.figures;

import dev.faultline.values.Durations;

/** Chooses the limit of a gate that a measured count or duration violates. */
public final class SuggestedThreshold {
  private SuggestedThreshold() {}

  /** Returns a comparison with at most half the amount, rounded down to 1, 2 or 5 and zeros. */
  public static String below(double amount, MetricUnit unit) {
    long half = Math.max(1, (long) (amount / 2));
    long scale = 1;
    while (half / scale >= 10) {
      scale *= 10;
    }
    long digit = half / scale;
    long limit = scale * (digit >= 5 ? 5 : Math.min(digit, 2));
    return "< " + (unit == MetricUnit.NANOSECONDS ? Durations.format(limit) : Long.toString(limit));
  }
}
