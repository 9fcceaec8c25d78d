package dev.faultline.reports.story;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Turns a violation's message into a headline by removing time spans and excess digits. */
final class ViolationHeadline {
  /** Matches a time span such as {@code " (25.990057s..26.002824s)"}. */
  private static final Pattern SPAN = Pattern.compile(" \\([0-9.]+[a-z]+\\.\\.[^)]*\\)");

  /** Matches a duration with more than two decimals. */
  private static final Pattern PRECISE = Pattern.compile("(\\d+\\.\\d\\d)\\d+(?=m?s\\b)");

  private ViolationHeadline() {}

  static String of(String message) {
    return PRECISE.matcher(SPAN.matcher(message).replaceAll("")).replaceAll("$1");
  }

  /** Rounds the durations in a message to two decimals, as the explanation's sentences do. */
  static String rounded(String message) {
    return PRECISE
        .matcher(message)
        .replaceAll(
            time -> new BigDecimal(time.group()).setScale(2, RoundingMode.HALF_UP).toPlainString());
  }
}
