package dev.faultline.reports;

import dev.faultline.metrics.Windows;

/** Formats measured values for display, independently of the locale. */
public final class Units {
  private static final String[] TIME = {"ns", "µs", "ms", "s"};

  static final String DOT = " · ";

  private static final double MINUTE = 60e9;
  private static final double HOUR = 60 * MINUTE;

  private Units() {}

  /** Formats nanoseconds (at least 0) with three digits: {@code 1.25 ms}, {@code 2.5 min}. */
  public static String duration(long nanos) {
    if (nanos >= 2 * HOUR) {
      return significant(nanos / HOUR) + " h";
    }
    if (nanos >= 2 * MINUTE) {
      return significant(nanos / MINUTE) + " min";
    }
    double value = nanos;
    int unit = 0;
    while (value >= 999.5 && unit < TIME.length - 1) {
      value /= 1000;
      unit++;
    }
    return significant(value) + " " + TIME[unit];
  }

  /** Formats an integer in groups of three digits: {@code 12 000}. */
  public static String count(long number) {
    String digits = Long.toString(number);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < digits.length(); i++) {
      if (i > 0 && (digits.length() - i) % 3 == 0) {
        text.append(' ');
      }
      text.append(digits.charAt(i));
    }
    return text.toString();
  }

  /** Returns a label suffix that gives the window length: {@code " (1 s windows)"}. */
  static String windows(Windows windows) {
    return " (" + duration(windows.length()) + " windows)";
  }

  /** Formats a count with its noun: {@code 1 operation}, {@code 12 000 operations}. */
  public static String count(long number, String noun) {
    return count(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** Formats a fraction in [0, 1] as a percentage, rounded down so only 1 gives {@code 100 %}. */
  public static String percent(double share) {
    // The epsilon corrects floating-point error: 0.29 * 10000 = 2899.9999999999995.
    return fixed((long) Math.floor(share * 10_000 + 1e-9), 2) + " %";
  }

  /** Formats a number with at most six decimals and no trailing zeros. */
  static String plain(double value) {
    return fixed(Math.round(value * 1e6), 6);
  }

  /** Formats a number with about three digits: {@code 0.25}, {@code 87.2}, {@code 12 000}. */
  public static String significant(double value) {
    if (value >= 99.95) {
      return count(Math.round(value));
    }
    return value >= 9.995 ? fixed(Math.round(value * 10), 1) : fixed(Math.round(value * 100), 2);
  }

  /** Formats {@code scaled / 10^decimals} without trailing zeros. */
  private static String fixed(long scaled, int decimals) {
    long divisor = 1;
    for (int i = 0; i < decimals; i++) {
      divisor *= 10;
    }
    StringBuilder text = new StringBuilder(count(scaled / divisor));
    long rest = scaled % divisor;
    if (rest != 0) {
      text.append('.');
      for (long digit = divisor / 10; rest != 0; digit /= 10) {
        text.append((char) ('0' + rest / digit));
        rest %= digit;
      }
    }
    return text.toString();
  }
}
