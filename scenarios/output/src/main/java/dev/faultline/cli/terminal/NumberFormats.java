package dev.faultline.cli.terminal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers, durations and percentages for display. */
public class NumberFormats {
  private static final long MICROSECOND = 1_000;
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000_000_000;
  private static final long SHORT = 100 * MILLISECOND;
  private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_UP);

  NumberFormats() {}

  /** A whole number in groups of three digits: {@code 251 934}. */
  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number).replace(',', ' ');
  }

  /** A number of things: {@code 1 event}, {@code 251 934 events}. */
  public static String count(long number, String singular) {
    return count(number) + " " + (number == 1 ? singular : singular + "s");
  }

  /** Formats a duration with three significant digits: {@code 4.12 ms}, {@code 60 s}. */
  public static String duration(long nanos) {
    long magnitude = Math.abs(nanos);
    if (magnitude >= 999_500_000L) {
      return rounded(nanos, SECOND) + " s";
    }
    if (magnitude >= 999_500L) {
      return rounded(nanos, MILLISECOND) + " ms";
    }
    return magnitude >= MICROSECOND ? rounded(nanos, MICROSECOND) + " µs" : nanos + " ns";
  }

  private static String rounded(long nanos, long unit) {
    BigDecimal value =
        BigDecimal.valueOf(nanos).divide(BigDecimal.valueOf(unit), 9, RoundingMode.HALF_UP);
    if (Math.abs(nanos) >= 1000 * unit) {
      return count(value.setScale(0, RoundingMode.HALF_UP).longValueExact());
    }
    return value.round(THREE_DIGITS).stripTrailingZeros().toPlainString();
  }

  /** Formats a possibly long duration: {@code 95 s}, {@code 12 min}, {@code 3.4 h}. */
  public static String span(long nanos) {
    if (nanos < 120 * SECOND) {
      return duration(nanos);
    }
    long minutes = nanos / (60 * SECOND);
    if (minutes < 120) {
      return minutes + " min";
    }
    return minutes < 48 * 60
        ? rounded(nanos, 3600 * SECOND) + " h"
        : rounded(nanos, 24 * 3600 * SECOND) + " days";
  }

  /** Formats a virtual time to the millisecond: {@code 12.304 s}. */
  public static String moment(long nanos) {
    return decimal(nanos, 3) + " s";
  }

  /**
   * Formats a time range as {@code 10–25 s}, with two decimals, or three if it is short. If both
   * ends print alike, it prints one.
   */
  public static String stretch(long from, long to) {
    int digits = to - from < SHORT ? 3 : 2;
    String start = brief(from, digits);
    String end = brief(to, digits);
    return start.equals(end) ? start + " s" : start + "–" + end + " s";
  }

  /** Formats the start of an open-ended time range: {@code 10 s}. */
  public static String since(long from) {
    return brief(from, 3) + " s";
  }

  private static String brief(long nanos, int digits) {
    return new BigDecimal(decimal(nanos, digits)).stripTrailingZeros().toPlainString();
  }

  private static String decimal(long nanos, int digits) {
    return BigDecimal.valueOf(nanos, 9).setScale(digits, RoundingMode.DOWN).toPlainString();
  }

  /** Formats a percentage, rounding down so that 99.999 % never reads as 100 %. */
  public static String percent(double share) {
    return BigDecimal.valueOf(share)
            .multiply(BigDecimal.valueOf(100))
            .setScale(2, RoundingMode.DOWN)
            .stripTrailingZeros()
            .toPlainString()
        + " %";
  }

  /** Formats a rate per second, minute or hour, whichever first gives at least 1. */
  public static String rate(double perSecond) {
    if (perSecond >= 1) {
      return count(Math.round(perSecond)) + "/s";
    }
    return perSecond * 60 >= 1
        ? Math.round(perSecond * 60) + "/min"
        : Math.round(perSecond * 3600) + "/h";
  }
}
