package dev.faultline.campaign.score;

/** Student's t distribution with {@link StrictMath}; the libraries' results can differ by JVM. */
final class StudentT {
  /** Enough halvings for the precision of a double. */
  private static final int BISECTIONS = 60;

  private StudentT() {}

  /** Returns the t for which this share of the distribution lies between -t and t. */
  static double criticalValue(double confidence, int degreesOfFreedom) {
    double low = 0;
    double high = Math.PI / 2;
    for (int i = 0; i < BISECTIONS; i++) {
      double angle = (low + high) / 2;
      if (centralShare(angle, degreesOfFreedom) < confidence) {
        low = angle;
      } else {
        high = angle;
      }
    }
    return StrictMath.sqrt(degreesOfFreedom) * StrictMath.tan(high);
  }

  /** Abramowitz and Stegun, formulas 26.7.3 and 26.7.4; the angle is arctan(t / sqrt(degrees)). */
  private static double centralShare(double angle, int degrees) {
    double cosine = StrictMath.cos(angle);
    boolean isOdd = degrees % 2 == 1;
    double term = isOdd ? cosine : 1;
    double sum = 0;
    for (int power = degrees % 2; power <= degrees - 2; power += 2) {
      sum += term;
      term *= cosine * cosine * (power + 1) / (power + 2);
    }
    double series = StrictMath.sin(angle) * sum;
    return isOdd ? (angle + series) * 2 / Math.PI : series;
  }
}
