package dev.faultline.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and prints lengths of virtual time: {@code 150ms}, {@code 1.5s}, {@code 2m}. */
public final class Durations {
  private static final Pattern SYNTAX =
      Pattern.compile("([0-9]*\\.?[0-9]+)\\s*(ns|us|µs|ms|s|m|h|d)");
  private static final Pattern CALENDAR =
      Pattern.compile("([1-9][0-9]?)\\s*(w|weeks?|mo|months?|y|years?)");
  private static final String EXPECTED = "a duration with a unit such as 150ms, 2s or 1m";

  /** The longest duration a scenario may name: 10 000 hours, far from any overflow. */
  private static final long MAX_NANOS = 10_000L * 3_600_000_000_000L;

  private static final MathContext FOUR_DIGITS = new MathContext(4, RoundingMode.HALF_UP);

  private Durations() {}

  /**
   * Parses a number followed by one of the units ns, us, ms, s, m, h and d.
   *
   * @throws IllegalArgumentException when the unit is missing or the text has another form
   */
  public static Duration parse(String text) {
    return Duration.ofNanos(parseNanos(text));
  }

  /** Like {@link #parse}, in nanoseconds. */
  public static long parseNanos(String text) {
    Matcher matcher = SYNTAX.matcher(text.strip());
    if (!matcher.matches() || matcher.group(1).length() > 30) {
      throw new IllegalArgumentException(
          "expected " + EXPECTED + ", got '" + text + "'" + daysHint(text));
    }
    BigDecimal nanos =
        new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit(matcher.group(2))));
    if (nanos.compareTo(BigDecimal.valueOf(MAX_NANOS)) > 0) {
      throw new IllegalArgumentException("a duration must be at most 10000h, got '" + text + "'");
    }
    if (nanos.signum() > 0 && nanos.longValue() == 0) {
      throw new IllegalArgumentException(
          "a duration must be 0s or at least 1ns, got '" + text + "'");
    }
    return nanos.longValue();
  }

  /** Without this hint, the example {@code 1m} would pass for a month. */
  private static String daysHint(String text) {
    Matcher matcher = CALENDAR.matcher(text.strip());
    if (!matcher.matches()) {
      return "";
    }
    int days =
        switch (matcher.group(2).charAt(0)) {
          case 'w' -> 7;
          case 'm' -> 30;
          default -> 365;
        };
    return "; did you mean " + days * Integer.parseInt(matcher.group(1)) + "d?";
  }

  /** Prints the shortest form that {@link #parse} reads back exactly. */
  public static String format(Duration duration) {
    return format(duration.toNanos());
  }

  /** Prints nanoseconds in the largest unit up to seconds that keeps the text short and exact. */
  public static String format(long nanos) {
    if (nanos == 0) {
      return "0s";
    }
    long magnitude = Math.abs(nanos);
    if (magnitude >= 1_000_000_000L) {
      return plain(nanos, 9) + "s";
    }
    if (magnitude >= 1_000_000L) {
      return plain(nanos, 6) + "ms";
    }
    return magnitude >= 1_000L ? plain(nanos, 3) + "us" : nanos + "ns";
  }

  /** Formats a duration for prose, with a space and four significant digits: {@code 3 s}. */
  public static String words(Duration duration) {
    BigDecimal rounded = BigDecimal.valueOf(duration.toNanos()).round(FOUR_DIGITS);
    return format(rounded.longValueExact()).replaceFirst("([a-z]+)$", " $1");
  }

  private static String plain(long nanos, int digits) {
    return BigDecimal.valueOf(nanos, digits).stripTrailingZeros().toPlainString();
  }

  private static long unit(String name) {
    return switch (name) {
      case "ns" -> 1L;
      case "us", "µs" -> 1_000L;
      case "ms" -> 1_000_000L;
      case "s" -> 1_000_000_000L;
      case "m" -> 60_000_000_000L;
      case "h" -> 3_600_000_000_000L;
      default -> 86_400_000_000_000L;
    };
  }
}
