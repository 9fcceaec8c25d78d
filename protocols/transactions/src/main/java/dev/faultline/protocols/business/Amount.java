package dev.faultline.protocols.business;

import dev.faultline.values.AsText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * So much of something: {@code 30 money}.
 *
 * @param count above 0
 * @param what one word, which stands for itself
 */
@AsText(what = "an amount such as 1 item", pattern = "^ *[0-9]{1,15} +[^ ]+ *$")
public record Amount(long count, String what) {
  private static final Pattern TEXT = Pattern.compile(" *([0-9]{1,15}) +([^ ]+) *");

  public Amount {
    if (count < 1) {
      throw new IllegalArgumentException("an amount is at least 1, got " + count);
    }
  }

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException when it is none
   */
  public static Amount parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("expected an amount such as 1 item, got '" + text + "'");
    }
    return new Amount(Long.parseLong(matcher.group(1)), matcher.group(2));
  }

  @Override
  public String toString() {
    return count + " " + what;
  }
}
