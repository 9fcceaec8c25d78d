package dev.faultline.campaign;

import dev.faultline.values.Share;

/**
 * Decides whether too many seeds of a campaign are undecided. The seeds are a sample, and in a
 * short campaign one seed alone is more than the allowed share. So this is a one-sided binomial
 * test, which a system within the share fails equally rarely for any number of seeds.
 */
final class UndecidedShare {
  private static final double SIGNIFICANCE = 0.001;

  private UndecidedShare() {}

  static boolean exceeds(SeedCounts counts, Share allowed) {
    long undecided = counts.undecided();
    // A few seeds are never significant, but a pass still needs more decided ones than not.
    return undecided > allowed.value() * counts.total()
        && (undecided >= counts.passed() + counts.failed()
            || upperTail(undecided, counts.total(), allowed.value()) < SIGNIFICANCE);
  }

  /** Returns the probability of at least k successes in n trials, for k above the mean. */
  private static double upperTail(long k, long n, double p) {
    double logTerm = k * StrictMath.log(p) + (n - k) * StrictMath.log1p(-p);
    for (long i = 1; i <= k; i++) {
      logTerm += StrictMath.log((double) (n - k + i) / i);
    }
    double term = StrictMath.exp(logTerm);
    double sum = 0;
    for (long i = k; sum + term > sum; i++) {
      sum += term;
      term *= (double) (n - i) / (i + 1) * p / (1 - p);
    }
    return sum;
  }
}
