package dev.faultline.values;

import java.math.BigDecimal;

/** Reads and prints numbers the same way everywhere, whatever the locale. */
final class NumberParsing {
  /** Whatever is accepted must be accepted again as {@link #plain} writes it. */
  private static final int MAX_LENGTH = 400;

  /** Between these, no change of unit makes a {@code double} zero or infinite. */
  private static final BigDecimal TINY = new BigDecimal("1e-300");

  private static final BigDecimal HUGE = new BigDecimal("1e300");

  private NumberParsing() {}

  static BigDecimal parse(String number, String expected, String whole) {
    if (number.isEmpty()
        || number.length() > MAX_LENGTH
        || !number.matches("[+-]?[0-9]*\\.?[0-9]+([eE][+-]?[0-9]{1,3})?")) {
      throw new IllegalArgumentException("expected " + expected + ", got '" + whole + "'");
    }
    BigDecimal value = new BigDecimal(number);
    if (value.signum() != 0
        && (value.abs().compareTo(TINY) < 0 || value.abs().compareTo(HUGE) > 0)) {
      throw new IllegalArgumentException(
          "a number must be 0 or have a magnitude from 1e-300 to 1e300, got '" + whole + "'");
    }
    return value;
  }

  static String plain(double value) {
    return Double.isFinite(value)
        ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
        : Double.toString(value);
  }
}
