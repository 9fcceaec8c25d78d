package dev.faultline.values;

import java.time.Duration;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Precondition checks for the constructors of settings. Each throws a one-line error message. */
public final class Require {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration YEAR = Duration.ofDays(365);

  private Require() {}

  public static void notNegative(String what, Duration value) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(
          what + " must not be negative, got " + Durations.format(value));
    }
  }

  public static void positive(String what, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException(what + " must be above 0, got " + Durations.format(value));
    }
  }

  /** Requires a duration between 0s and 24h. */
  public static void withinADay(String what, Duration value) {
    notNegative(what, value);
    if (value.compareTo(DAY) > 0) {
      throw new IllegalArgumentException(
          what + " must be at most 24h, got " + Durations.format(value));
    }
  }

  /** Requires a duration between {@code least} and 24h. */
  public static void atLeast(Duration least, String what, Duration value) {
    withinADay(what, value);
    if (value.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          what
              + " must be at least "
              + Durations.format(least)
              + ", got "
              + Durations.format(value));
    }
  }

  /** Requires the period of maintenance such as repair: from {@code least} to a year. */
  public static void withinAYear(Duration least, String what, Duration value) {
    if (value.compareTo(YEAR) > 0) {
      throw new IllegalArgumentException(
          what + " must be at most 365d, got " + Durations.format(value));
    }
    atLeast(least, what, value.compareTo(DAY) > 0 ? DAY : value);
  }

  /** Requires a regular expression that is not empty. */
  public static void regularExpression(String what, String pattern) {
    if (pattern.isEmpty()) {
      throw new IllegalArgumentException(
          what + ": expected a regular expression, got an empty string");
    }
    try {
      Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          what
              + ": is not a regular expression: "
              + e.getDescription()
              + " near index "
              + e.getIndex(),
          e);
    }
  }

  /** Requires a number in a range; both bounds are inclusive. */
  public static void between(String what, Number value, Number least, Number most) {
    if (!(value.doubleValue() >= least.doubleValue()
        && value.doubleValue() <= most.doubleValue())) {
      throw new IllegalArgumentException(
          what + ": expected " + least + " to " + most + ", got " + value);
    }
  }

  public static void atLeast(long least, String what, long value) {
    if (value < least) {
      throw new IllegalArgumentException(what + " must be at least " + least + ", got " + value);
    }
  }
}
