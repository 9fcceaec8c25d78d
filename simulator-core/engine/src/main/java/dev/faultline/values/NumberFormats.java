package dev.faultline.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Formats counts, plurals, times and shares for display, independently of the locale. Text that is
 * parsed again comes from {@link Durations} and {@link Share} instead.
 */
public final class NumberFormats {
  private static final long MICROSECOND = 1_000;
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long SHORT = 100 * MILLISECOND;
  private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_UP);

  private NumberFormats() {}

  /** A whole number in groups of three digits: {@code 251 934}. */
  public static String count(long number) {
    return grouped(BigDecimal.valueOf(number));
  }

  /** A number of things: {@code 1 event}, {@code 251 934 events}. */
  public static String count(long number, String singular) {
    return count(number, singular, singular + "s");
  }

  /** A number with the words that agree with it: {@code 1 entry was}, {@code 2 entries were}. */
  public static String count(long number, String singular, String plural) {
    return count(number) + " " + plural(number, singular, plural);
  }

  /** The subject of a passive sentence: {@code 1 write was}, {@code 2 writes were}. */
  public static String countWithVerb(long number, String singular) {
    return count(number, singular + " was", singular + "s were");
  }

  /** Returns the words that agree with a number, without the number. */
  public static String plural(long number, String singular, String plural) {
    return number == 1 ? singular : plural;
  }

  /** Prints all decimals of a number, and its integer part in groups of three digits. */
  public static String grouped(BigDecimal number) {
    StringBuilder text = new StringBuilder(number.abs().toPlainString());
    int point = number.scale() > 0 ? text.indexOf(".") : text.length();
    for (int group = point - 3; group > 0; group -= 3) {
      text.insert(group, ' ');
    }
    return number.signum() < 0 ? "-" + text : text.toString();
  }

  /** Formats a number with at most six decimals and no trailing zeros. */
  public static String plain(double value) {
    return atMost(6, value);
  }

  /** Formats a number with about three digits: {@code 0.25}, {@code 87.2}, {@code 12 000}. */
  public static String significant(double value) {
    return atMost(value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2, value);
  }

  private static String atMost(int decimals, double value) {
    long scaled = Math.round(value * StrictMath.pow(10, decimals));
    return grouped(BigDecimal.valueOf(scaled, decimals).stripTrailingZeros());
  }

  /** Removes the spaces of a formatted number, for YAML and for text that is wrapped at spaces. */
  public static String compact(String number) {
    return number.replace(" ", "");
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

  /** Like {@link #duration}, but with larger units from two minutes on: {@code 2.5 min}. */
  public static String scaledDuration(long nanos) {
    if (nanos < 2 * MINUTE) {
      return duration(nanos);
    }
    return nanos < 2 * HOUR ? rounded(nanos, MINUTE) + " min" : rounded(nanos, HOUR) + " h";
  }

  /** Formats a wall time, in whole minutes up to two hours: {@code 12 min}, {@code 3.4 h}. */
  public static String span(long nanos) {
    if (nanos >= 48 * HOUR) {
      return rounded(nanos, 24 * HOUR) + " days";
    }
    return nanos >= 2 * MINUTE && nanos < 2 * HOUR
        ? nanos / MINUTE + " min"
        : scaledDuration(nanos);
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

  /** Formats a fraction as a percentage: {@code 99.95 %}, or {@code n/a} if it is not finite. */
  public static String percent(double share, Rounding rounding) {
    if (!Double.isFinite(share)) {
      return "n/a";
    }
    return grouped(rounding.round(BigDecimal.valueOf(share).movePointRight(2))) + " %";
  }

  /** Formats a share that a scenario states, with all its digits: {@code 99.95 %}. */
  public static String percent(Share share) {
    return share.toString().replace("%", " %");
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
