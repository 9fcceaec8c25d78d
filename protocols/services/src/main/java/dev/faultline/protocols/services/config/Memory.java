package dev.faultline.protocols.services.config;

import dev.faultline.values.AsText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An amount of memory, as Kubernetes writes it. */
@AsText(what = "bytes such as 512Mi or 2G", pattern = Memory.PATTERN, allowsNumbers = true)
public record Memory(long bytes) {

  static final String PATTERN =
      "^([0-9]{1,18}(?:[.][0-9]{0,9})?(?:[eE][0-9]{1,2})?)(m|k|M|G|T|Ki|Mi|Gi|Ti)?$";

  private static final Pattern SYNTAX = Pattern.compile(PATTERN);
  private static final String PREFIXES = "KMGT";
  private static final BigDecimal MAX_BYTES = BigDecimal.valueOf(1L << 50);

  /** Parses an amount; a fraction of a byte is rounded up. */
  public static Memory parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    BigDecimal bytes =
        matcher.matches()
            ? new BigDecimal(matcher.group(1)).multiply(unit(matcher.group(2)))
            : null;
    if (bytes == null || bytes.compareTo(MAX_BYTES) > 0) {
      throw new IllegalArgumentException(
          "expected bytes such as 512Mi or 2G, at most 1024Ti, got '" + text + "'");
    }
    return new Memory(bytes.setScale(0, RoundingMode.UP).longValue());
  }

  private static BigDecimal unit(@Nullable String suffix) {
    if (suffix == null || suffix.equals("m")) {
      return suffix == null ? BigDecimal.ONE : new BigDecimal("0.001");
    }
    int power = PREFIXES.indexOf(Character.toUpperCase(suffix.charAt(0))) + 1;
    return BigDecimal.valueOf(suffix.endsWith("i") ? 1024 : 1000).pow(power);
  }

  @Override
  public String toString() {
    int power =
        bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / 10, PREFIXES.length());
    return (bytes >> (10 * power)) + (power == 0 ? "" : PREFIXES.charAt(power - 1) + "i");
  }
}
