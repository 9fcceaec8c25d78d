package dev.faultline.reports.story;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * The message of a violation as a headline: the picture shows when, and nobody reads nanoseconds.
 */
final class Headline {
  /** {@code " (25.990057s..26.002824s)"} */
  private static final Pattern SPAN = Pattern.compile(" \\([0-9.]+[a-z]+\\.\\.[^)]*\\)");

  /** What is more precise than a hundredth of its unit. */
  private static final Pattern PRECISE = Pattern.compile("(\\d+\\.\\d\\d)\\d+(?=m?s\\b)");

  private Headline() {}

  static String of(String message) {
    return PRECISE.matcher(SPAN.matcher(message).replaceAll("")).replaceAll("$1");
  }

  /** For a story whose steps have the same figures, which they round. */
  static String rounded(String message) {
    return PRECISE
        .matcher(message)
        .replaceAll(
            time -> new BigDecimal(time.group()).setScale(2, RoundingMode.HALF_UP).toPlainString());
  }
}
