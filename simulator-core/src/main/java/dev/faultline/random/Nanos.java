package dev.faultline.random;

import java.util.stream.IntStream;

/**
 * Whole nanoseconds from exponentials and logarithms: exactly those that {@link StrictMath} gives,
 * but sooner. A table and a short Taylor series estimate the value. Only where the estimate lies so
 * close to a whole number that its error could matter is {@code StrictMath} asked.
 */
final class Nanos {
  /** The relative error of an estimate is less than a tenth of this. */
  private static final double TOLERANCE = 1e-12;

  private static final int STEP_BITS = 7;
  private static final int STEPS = 1 << STEP_BITS;
  private static final int FRACTION_BITS = 52;
  private static final double LOG_2 = StrictMath.log(2);

  /** The error of an estimate grows with the exponent. */
  private static final double MAX_EXPONENT = 50;

  private static final double[] POWERS =
      IntStream.range(0, STEPS).mapToDouble(step -> StrictMath.exp(step * LOG_2 / STEPS)).toArray();
  private static final double[] LOGARITHMS =
      IntStream.range(0, STEPS).mapToDouble(step -> StrictMath.log(middleOf(step))).toArray();

  private Nanos() {}

  /** {@code scale} times e to the power of {@code exponent}. */
  static long exp(double scale, double exponent) {
    double estimate = scale * estimateExp(exponent);
    return Math.abs(exponent) < MAX_EXPONENT && isSure(estimate, estimate * TOLERANCE)
        ? (long) estimate
        : Limits.clamp(scale * StrictMath.exp(exponent));
  }

  /** The quantile that 64 random bits stand for, of the exponential distribution. */
  static long exponential(double mean, long bits) {
    double quantile = Draws.unit(bits);
    double estimate = -estimateLog(1 - quantile) * mean;
    return isSure(estimate, (estimate + mean) * TOLERANCE)
        ? (long) estimate
        : Limits.clamp(-StrictMath.log1p(-quantile) * mean);
  }

  private static boolean isSure(double estimate, double error) {
    double fraction = estimate - Math.floor(estimate);
    return fraction > error && fraction < 1 - error && estimate < Distribution.MAX_NANOS;
  }

  /** e^x = 2^(steps / STEPS) e^r, with a small rest r. */
  private static double estimateExp(double x) {
    double steps = Math.rint(x * (STEPS / LOG_2));
    double r = x - steps * (LOG_2 / STEPS);
    double series = 1 + r + r * r * (1.0 / 2 + r * (1.0 / 6 + r * (1.0 / 24)));
    int whole = (int) steps;
    return powerOfTwo(whole >> STEP_BITS) * POWERS[whole & (STEPS - 1)] * series;
  }

  /** x = 2^exponent middle (1 + r), with a small rest r. */
  private static double estimateLog(double x) {
    int exponent = Math.getExponent(x);
    int step = (int) (Double.doubleToRawLongBits(x) >> (FRACTION_BITS - STEP_BITS)) & (STEPS - 1);
    double r = x * powerOfTwo(-exponent) / middleOf(step) - 1;
    double series = r - r * r * (1.0 / 2 - r * (1.0 / 3 - r * (1.0 / 4 - r * (1.0 / 5))));
    return exponent * LOG_2 + LOGARITHMS[step] + series;
  }

  /** Of one of the equal steps from 1 to 2. */
  private static double middleOf(int step) {
    return 1 + (step + 0.5) / STEPS;
  }

  private static double powerOfTwo(int exponent) {
    return Double.longBitsToDouble((long) (exponent + Double.MAX_EXPONENT) << FRACTION_BITS);
  }
}
