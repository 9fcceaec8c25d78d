package dev.faultline.servicelevel;

/** The significance tests that keep random variation out of the figures. */
public final class Significance {
  /** The significance level, after correcting for the number of places where a period can begin. */
  static final double LEVEL = 1e-3;

  /** The probability of a bad operation where none was seen. */
  static final double MIN_PROBABILITY = 5e-6;

  /**
   * If this many events were expected and none came, they have stopped: e^-7 is about the level.
   */
  public static final int CONCLUSIVE = 7;

  /** A difference of this many standard errors is significant at about the level. */
  static final int Z_SCORE = 3;

  private Significance() {}

  /** Returns whether a count of a run is significantly above the same count of its baseline. */
  public static boolean exceeds(long count, long baseline) {
    return exceedsNoise(count - baseline, baseline);
  }

  /**
   * Returns whether a difference of counts is significant. The variance of a count of independent
   * events is its mean, and that of a difference is the sum of both.
   */
  public static boolean exceedsNoise(long difference, long variance) {
    return (double) difference > Z_SCORE * StrictMath.sqrt((double) variance);
  }

  /** Returns how much better their own rate explains bad and good operations than another rate. */
  static double logLikelihoodRatio(int bad, int good, double otherRate) {
    double rate = (double) bad / (bad + good);
    return (bad == 0 ? 0 : bad * StrictMath.log(rate / otherRate))
        + (good == 0 ? 0 : good * StrictMath.log((1 - rate) / (1 - otherRate)));
  }
}
