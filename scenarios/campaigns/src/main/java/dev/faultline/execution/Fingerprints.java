package dev.faultline.execution;

import java.util.Locale;

/** Converts fingerprints to and from text of sixteen hexadecimal digits. */
public final class Fingerprints {
  private Fingerprints() {}

  /** Formats a fingerprint as sixteen hexadecimal digits. */
  public static String text(long fingerprint) {
    return String.format(Locale.ROOT, "%016x", fingerprint);
  }

  /**
   * Parses a fingerprint from hexadecimal digits.
   *
   * @throws NumberFormatException if the text is not a fingerprint
   */
  public static long parse(String text) {
    return Long.parseUnsignedLong(text, 16);
  }
}
