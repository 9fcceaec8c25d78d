package dev.faultline.output.terminal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Rounds the durations in a gate's result, which has them to the microsecond: 5.173816s. */
final class DurationRounder {
  private static final Pattern DURATION =
      Pattern.compile("(?<!\\w)(?<!\\d\\.)(\\d+(?:\\.\\d+)?)(m?s)\\b");

  /**
   * The times of a dip, which often begins a few milliseconds after its fault; they may round
   * alike.
   */
  private static final Pattern DIP = Pattern.compile("\\(from [^)]*\\)");

  private static final BigDecimal MILLIS_PER_SECOND = BigDecimal.valueOf(1000);

  private static final MathContext THREE_DIGITS = new MathContext(3);

  private DurationRounder() {}

  /**
   * Returns a text with rounded durations, unless that would change their order.
   *
   * @param limit is not rounded where the text ends with it, and the durations stay on their side
   *     of it
   */
  static String in(String text, String limit) {
    if (!limit.isEmpty() && text.endsWith(limit)) {
      return in(text.substring(0, text.length() - limit.length()), limit) + limit;
    }
    List<MatchResult> values =
        DURATION.matcher(DIP.matcher(text).replaceAll("")).results().toList();
    List<MatchResult> limits = DURATION.matcher(limit).results().toList();
    for (MatchResult value : values) {
      if (values.stream().anyMatch(other -> changesOrder(value, other, rounded(other)))
          || limits.stream().anyMatch(other -> changesOrder(value, other, exact(other)))) {
        return text;
      }
    }
    return DURATION
        .matcher(text)
        .replaceAll(match -> rounded(match).toPlainString() + " " + match.group(2));
  }

  private static boolean changesOrder(MatchResult value, MatchResult other, BigDecimal shown) {
    return millis(exact(value), value).compareTo(millis(exact(other), other))
        != millis(rounded(value), value).compareTo(millis(shown, other));
  }

  private static BigDecimal exact(MatchResult duration) {
    return new BigDecimal(duration.group(1));
  }

  private static BigDecimal rounded(MatchResult duration) {
    BigDecimal exact = exact(duration);
    return (isInSeconds(duration)
            ? exact.setScale(2, RoundingMode.HALF_UP)
            : exact.round(THREE_DIGITS))
        .stripTrailingZeros();
  }

  private static BigDecimal millis(BigDecimal amount, MatchResult duration) {
    return isInSeconds(duration) ? amount.multiply(MILLIS_PER_SECOND) : amount;
  }

  private static boolean isInSeconds(MatchResult duration) {
    return duration.group(2).equals("s");
  }
}
