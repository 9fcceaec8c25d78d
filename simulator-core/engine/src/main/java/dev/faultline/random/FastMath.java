package dev.faultline.random;

import java.util.stream.IntStream;

/**
 * Computes exponentials and logarithms in whole nanoseconds, with the same results as {@link
 * StrictMath} but faster. A table and a short Taylor series estimate the value; {@code StrictMath}
 * is only called when the estimate is so close to an integer that its error could matter.
 */
final class FastMath {
  /**
   * The relative margin within which an estimate is too close to an integer to be trusted. An
   * estimate's relative error is less than a tenth of this.
   */
  private static final double TOLERANCE = 1e-12;

  private static final int STEP_BITS = 7;
  private static final int STEPS = 1 << STEP_BITS;
  private static final int FRACTION_BITS = 52;
  private static final double LOG_2 = StrictMath.log(2);

  /** The largest exponent magnitude for the fast estimate, whose error grows with the exponent. */
  private static final double MAX_EXPONENT = 50;

  private static final double[] POWERS =
      IntStream.range(0, STEPS).mapToDouble(step -> StrictMath.exp(step * LOG_2 / STEPS)).toArray();
  private static final double[] LOGARITHMS =
      IntStream.range(0, STEPS).mapToDouble(step -> StrictMath.log(middleOf(step))).toArray();

  private FastMath() {}

  /** Returns {@code scale} times e to the power of {@code exponent}. */
  static long exp(double scale, double exponent) {
    double estimate = scale * estimateExp(exponent);
    return Math.abs(exponent) < MAX_EXPONENT && truncatesExactly(estimate, estimate * TOLERANCE)
        ? (long) estimate
        : clamp(scale * StrictMath.exp(exponent));
  }

  /** Maps 64 random bits, read as a quantile, to a sample of the exponential distribution. */
  static long exponential(double mean, long bits) {
    double quantile = RandomValues.unit(bits);
    double estimate = -estimateLog(1 - quantile) * mean;
    return truncatesExactly(estimate, (estimate + mean) * TOLERANCE)
        ? (long) estimate
        : clamp(-StrictMath.log1p(-quantile) * mean);
  }

  static long clamp(double nanos) {
    return (long) Math.max(0, Math.min(nanos, Distribution.MAX_NANOS));
  }

  private static boolean truncatesExactly(double estimate, double error) {
    double fraction = estimate - Math.floor(estimate);
    return fraction > error && fraction < 1 - error && estimate < Distribution.MAX_NANOS;
  }

  /** Estimates e^x as 2^(steps / STEPS) * e^r, where the remainder r is small. */
  private static double estimateExp(double x) {
    double steps = Math.rint(x * (STEPS / LOG_2));
    double r = x - steps * (LOG_2 / STEPS);
    double series = 1 + r + r * r * (1.0 / 2 + r * (1.0 / 6 + r * (1.0 / 24)));
    int whole = (int) steps;
    return powerOfTwo(whole >> STEP_BITS) * POWERS[whole & (STEPS - 1)] * series;
  }

  /** Estimates ln x by writing x as 2^exponent * middle * (1 + r), for a small remainder r. */
  private static double estimateLog(double x) {
    int exponent = Math.getExponent(x);
    int step = (int) (Double.doubleToRawLongBits(x) >> (FRACTION_BITS - STEP_BITS)) & (STEPS - 1);
    double r = x * powerOfTwo(-exponent) / middleOf(step) - 1;
    double series = r - r * r * (1.0 / 2 - r * (1.0 / 3 - r * (1.0 / 4 - r * (1.0 / 5))));
    return exponent * LOG_2 + LOGARITHMS[step] + series;
  }

  /** Returns the midpoint of one of the {@code STEPS} equal intervals between 1 and 2. */
  private static double middleOf(int step) {
    return 1 + (step + 0.5) / STEPS;
  }

  private static double powerOfTwo(int exponent) {
    return Double.longBitsToDouble((long) (exponent + Double.MAX_EXPONENT) << FRACTION_BITS);
  }
}
