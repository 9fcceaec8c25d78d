package dev.faultline.metrics;

import dev.faultline.figures.MetricUnit;
import dev.faultline.network.Bandwidth;
import dev.faultline.values.DataSize;
import dev.faultline.values.Durations;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.util.regex.Pattern;

/**
 * A limit on one of a system's own figures.
 *
 * @param amount as the user wrote it, such as {@code 1GB}; the figure's unit decides how it is read
 */
public record MetricLimit(Threshold.Comparison comparison, String amount) {
  private static final Pattern NUMBER =
      Pattern.compile("[0-9]{0,18}\\.?[0-9]{1,18}([eE][+-]?[0-9]{1,2})?");

  /** Rates and bandwidths are positive elsewhere, but a limit may be zero. */
  private static final Pattern ZERO_RATE = Pattern.compile("0 *([kKMGT]?i?(B|bit))?/s");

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
    if (amount.equals("0")) {
      return 0;
    }
    boolean isZeroRate = ZERO_RATE.matcher(amount).matches();
    return switch (unit) {
      case COUNT -> number(amount, "a number such as 100");
      case RATIO -> number(amount.replaceFirst(" *x$", ""), "a ratio such as 1.5 or 1.5x");
      case BYTES -> (double) DataSize.parse(amount).bytes();
      case NANOSECONDS -> (double) Durations.parseNanos(amount);
      case SHARE -> Share.parse(amount).value();
      case PER_SECOND -> isZeroRate ? 0 : Rate.parse(amount).perSecond();
      case BYTES_PER_SECOND ->
          isZeroRate ? 0 : (double) Bandwidth.parse(amount).bitsPerSecond() / Byte.SIZE;
    };
  }

  private double number(String text, String expected) {
    if (!NUMBER.matcher(text).matches()) {
      throw new IllegalArgumentException("expected " + expected + ", got '" + amount + "'");
    }
    return Double.parseDouble(text);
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
