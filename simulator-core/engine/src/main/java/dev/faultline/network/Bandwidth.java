package dev.faultline.network;

import dev.faultline.random.Distribution;
import dev.faultline.values.AsText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bandwidth of a link, from 1bit/s to 1000Tbit/s. */
@AsText(what = Bandwidth.WHAT, pattern = Bandwidth.PATTERN)
public record Bandwidth(long bitsPerSecond) {
  static final String WHAT = "a bandwidth such as 100Mbit/s or 10MB/s";
  static final String PATTERN = "^([0-9]{0,18}\\.?[0-9]{1,18}) *(?:([kKMGT])(i?))?(bit/s|bps|B/s)$";

  private static final Pattern TEXT = Pattern.compile(PATTERN);
  private static final List<String> PREFIXES = List.of("", "k", "M", "G", "T");
  private static final long MAX_BITS_PER_SECOND = 1_000_000_000_000_000L;

  public Bandwidth {
    if (bitsPerSecond < 1 || bitsPerSecond > MAX_BITS_PER_SECOND) {
      throw new IllegalArgumentException("expected a bandwidth from 1bit/s to 1000Tbit/s");
    }
  }

  /** Reads {@code 100Mbit/s}, {@code 1Gbps}, {@code 10MB/s} or {@code 64KiB/s}. */
  public static Bandwidth parse(String text) {
    Matcher parts = TEXT.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected " + WHAT + ", got '" + text + "'");
    }
    int power = parts.group(2) == null ? 0 : PREFIXES.indexOf(parts.group(2).replace('K', 'k'));
    double unit = StrictMath.pow("i".equals(parts.group(3)) ? 1024 : 1000, power);
    int bits = parts.group(4).equals("B/s") ? Byte.SIZE : 1;
    return new Bandwidth(Math.round(Double.parseDouble(parts.group(1)) * unit * bits));
  }

  /** Returns the time to transmit this many bytes. */
  public long nanos(long bytes) {
    return Math.min(
        Distribution.MAX_NANOS, (long) Math.ceil(8e9 * (double) bytes / (double) bitsPerSecond));
  }

  @Override
  public String toString() {
    long count = bitsPerSecond;
    int power = 0;
    while (count % 1000 == 0 && power < PREFIXES.size() - 1) {
      count /= 1000;
      power++;
    }
    return count + PREFIXES.get(power) + "bit/s";
  }
}
