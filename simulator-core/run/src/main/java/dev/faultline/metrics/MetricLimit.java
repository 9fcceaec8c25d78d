package dev.faultline.metrics;

import dev.faultline.figures.MetricUnit;

/**
 * A limit on one of a system's own figures.
 *
 * @param amount as the user wrote it, such as {@code 1GB}; the figure's unit decides how it is read
 */
public record MetricLimit(Threshold.Comparison comparison, String amount) {
  public static MetricLimit of(Threshold threshold) {
    String symbol = threshold.comparison().symbol();
    return new MetricLimit(
        threshold.comparison(), threshold.toString().substring(symbol.length()).strip());
  }

  /**
   * Returns the amount in the given unit. Zero needs no unit.
   *
   * @throws IllegalArgumentException if the amount is not one of this unit
   */
  public double in(MetricUnit unit) {
    return unit.parse(amount);
  }

  public boolean admits(double measured, MetricUnit unit) {
    return comparison.holds(measured, in(unit));
  }

  public boolean isUpper() {
    return comparison == Threshold.Comparison.BELOW || comparison == Threshold.Comparison.AT_MOST;
  }

  @Override
  public String toString() {
    return comparison.symbol() + " " + amount;
  }
}
