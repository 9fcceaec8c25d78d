package dev.faultline.values;

/** Parses seeds, which other tools print as either signed or unsigned 64-bit numbers. */
public final class SeedParser {
  SeedParser() {}

  /**
   * Parses a 64-bit integer. Values from 2^63 up map to the negative number with the same bits.
   *
   * @throws NumberFormatException if the text is not a 64-bit integer
   */
  public static long parse(String text) {
    return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
  }
}
