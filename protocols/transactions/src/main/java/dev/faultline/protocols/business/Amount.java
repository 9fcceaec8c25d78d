package dev.faultline.protocols.business;

import dev.faultline.values.AsText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A quantity of a resource, such as {@code 30 money}.
 *
 * @param count above 0
 * @param what the name of the resource: any single word
 */
@AsText(what = "an amount such as 1 item", pattern = "^ *[0-9]{1,15} +[^ ]+ *$")
public record Amount(long count, String what) {
  private static final Pattern TEXT = Pattern.compile(" *([0-9]{1,15}) +([^ ]+) *");

  public Amount {
    if (count < 1) {
      throw new IllegalArgumentException("an amount must be at least 1, got " + count);
    }
  }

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
