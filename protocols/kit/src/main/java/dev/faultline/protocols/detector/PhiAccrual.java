package dev.faultline.protocols.detector;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The phi accrual failure detector (Hayashibara et al.), with the formula of Akka's documentation:
 * phi = -log10(1 - F(time since the last heartbeat)). F is the normal distribution fitted to the
 * latest heartbeat intervals, shifted by the acceptable pause. The formula is solved for the time
 * at which phi reaches the threshold, so callers need not poll.
 */
public final class PhiAccrual implements Suspicion {
  private final PhiSettings settings;
  private final double deviations;
  private final long longestNanos;
  private final Deque<Double> intervals = new ArrayDeque<>();
  private double sum;
  private double squares;
  private long last;

  /**
   * Starts monitoring a peer now.
   *
   * @param expected the interval that is assumed before any was measured
   * @param longest the cap on measured intervals, so that one outage does not hide the next
   */
  public PhiAccrual(PhiSettings settings, Duration expected, Duration longest, long now) {
    this.settings = settings;
    deviations = settings.deviations();
    longestNanos = longest.toNanos();
    last = now;
    sample(expected.toNanos());
  }

  @Override
  public void heard(long now) {
    sample(now - last);
    last = now;
  }

  private void sample(long nanos) {
    double interval = (double) Math.min(nanos, longestNanos);
    intervals.addLast(interval);
    double oldest = intervals.size() > settings.window() ? intervals.removeFirst() : 0;
    sum += interval - oldest;
    squares += interval * interval - oldest * oldest;
  }

  @Override
  public long deadline() {
    double mean = sum / intervals.size();
    double measured = StrictMath.sqrt(Math.max(0, squares / intervals.size() - mean * mean));
    return last
        + settings.acceptablePause().toNanos()
        + (long)
            (mean + deviations * Math.max(measured, (double) settings.minDeviation().toNanos()));
  }
}
