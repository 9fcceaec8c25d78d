package dev.faultline.values;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** A number of bytes, from 0B to 1PB. */
@AsText(what = DataSize.WHAT, pattern = DataSize.PATTERN)
@API(status = API.Status.STABLE)
public record DataSize(long bytes) {
  static final String WHAT = "a size such as 100B, 1kB or 64MiB";
  static final String PATTERN = "^([0-9]{0,18}\\.?[0-9]{1,18}) *(?:([kKMGTP])(i?))?B$";
  private static final Pattern TEXT = Pattern.compile(PATTERN);
  private static final String PREFIXES = "KMGTP";
  private static final long MAX_BYTES = 1_000_000_000_000_000L;

  public DataSize {
    if (bytes < 0 || bytes > MAX_BYTES) {
      throw new IllegalArgumentException("expected a size from 0B to 1PB");
    }
  }

  /** Reads a size; {@code kB} is 1000 bytes and {@code KiB} 1024. */
  public static DataSize parse(String text) {
    Matcher parts = TEXT.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected " + WHAT + ", got '" + text + "'");
    }
    int power = parts.group(2) == null ? 0 : 1 + PREFIXES.indexOf(parts.group(2).replace('k', 'K'));
    double unit = StrictMath.pow("i".equals(parts.group(3)) ? 1024 : 1000, power);
    double bytes = Double.parseDouble(parts.group(1)) * unit;
    if (bytes > MAX_BYTES || (bytes > 0 && Math.round(bytes) == 0)) {
      throw new IllegalArgumentException(
          "expected a size of 0B, or from 1B to 1PB, got '" + text + "'");
    }
    return new DataSize(Math.round(bytes));
  }

  /** Returns the exact size in the largest unit that divides it. */
  @Override
  public String toString() {
    for (int power = PREFIXES.length(); power > 0 && bytes > 0; power--) {
      char prefix = PREFIXES.charAt(power - 1);
      long binary = 1L << (10 * power);
      long decimal = (long) StrictMath.pow(1000, power);
      if (bytes % decimal == 0) {
        return bytes / decimal + (power == 1 ? "kB" : prefix + "B");
      }
      if (bytes % binary == 0) {
        return bytes / binary + (prefix + "iB");
      }
    }
    return bytes + "B";
  }
}
