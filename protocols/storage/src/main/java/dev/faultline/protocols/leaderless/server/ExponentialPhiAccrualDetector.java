package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.detector.Suspicion;
import java.time.Duration;

/**
 * Cassandra's variant of the phi accrual detector. It assumes exponentially distributed heartbeat
 * intervals, so phi = silence / (mean interval × ln 10).
 */
final class ExponentialPhiAccrualDetector implements Suspicion {
  private static final int WINDOW = 1000;
  private static final double LN_10 = StrictMath.log(10);

  private final double threshold;

  /** Two gossip rounds: the first estimate, and the longest interval that is sampled. */
  private final long maxIntervalNanos;

  private double meanNanos;
  private int samples = 1;
  private long last;

  ExponentialPhiAccrualDetector(double threshold, Duration round, long now) {
    this.threshold = threshold;
    this.maxIntervalNanos = 2 * round.toNanos();
    this.meanNanos = (double) maxIntervalNanos;
    this.last = now;
  }

  @Override
  public void heard(long now) {
    if (now - last <= maxIntervalNanos) {
      samples = Math.min(WINDOW, samples + 1);
      meanNanos += ((double) (now - last) - meanNanos) / samples;
    }
    last = now;
  }

  @Override
  public long deadline() {
    return last + (long) (threshold * LN_10 * meanNanos);
  }
}
