package dev.faultline.check;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Edits the times in a violation's message. It depends on their syntax, not on the wording. */
public final class ViolationMessageTimeEditor {
  /** Matches a time span such as {@code " (25.990057s..26.002824s)"}. */
  private static final Pattern SPAN = Pattern.compile(" \\([0-9.]+[a-z]+\\.\\.[^)]*\\)");

  /** Matches a duration with more than two decimals. */
  private static final Pattern PRECISE = Pattern.compile("(\\d+\\.\\d\\d)\\d+(?=m?s\\b)");

  private static final Pattern TIME = Pattern.compile("[0-9.]+(ns|us|ms|s)\\b");

  private ViolationMessageTimeEditor() {}

  /** Removes time spans and excess digits, for a headline. */
  public static String abbreviated(String message) {
    return PRECISE.matcher(SPAN.matcher(message).replaceAll("")).replaceAll("$1");
  }

  /** Rounds the durations in a message to two decimals, as the explanation's sentences do. */
  public static String rounded(String message) {
    return PRECISE
        .matcher(message)
        .replaceAll(
            time -> new BigDecimal(time.group()).setScale(2, RoundingMode.HALF_UP).toPlainString());
  }

  /** Removes all times, so that the messages of two runs can be compared. */
  public static String removed(String message) {
    return TIME.matcher(message).replaceAll("");
  }
}
