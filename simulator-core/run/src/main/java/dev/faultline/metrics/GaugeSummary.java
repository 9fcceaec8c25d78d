package dev.faultline.metrics;

import dev.faultline.history.GaugeSeries;
import dev.faultline.history.GaugeSeries.Change;

/**
 * A gauge's maximum in the fault phase, and its longest time above zero. A period that begins in
 * the fault phase counts to its end, so that the time to drain is included.
 *
 * @param greatest the greatest value
 * @param from when the longest period above zero began, virtual nanoseconds
 * @param to when it ended; the same moment if there was none
 */
public record GaugeSummary(long greatest, long from, long to) {
  /**
   * Summarizes a gauge.
   *
   * @param duration length of the fault phase, virtual nanoseconds
   * @param end when the run ended
   */
  public static GaugeSummary of(GaugeSeries level, long duration, long end) {
    long greatest = 0;
    GaugeSummary longest = new GaugeSummary(0, 0, 0);
    long since = 0;
    long until = -1;
    boolean above = false;
    for (Change change : level.changes()) {
      long now = change.time();
      if (above) {
        until = now;
        longest = longest.orLonger(since, until);
      }
      if (now < duration) {
        greatest = Math.max(greatest, change.value());
      }
      // A drop to zero that is reversed at the same instant does not end the period.
      boolean goesOn = above || now == until;
      above = change.value() > 0 && (goesOn || now < duration);
      since = above && !goesOn ? now : since;
    }
    longest = above ? longest.orLonger(since, end) : longest;
    return new GaugeSummary(greatest, longest.from, longest.to);
  }

  private GaugeSummary orLonger(long since, long until) {
    return until - since > longest() ? new GaugeSummary(greatest, since, until) : this;
  }

  /** The longest time above zero without a break, virtual nanoseconds. */
  public long longest() {
    return to - from;
  }
}
