package dev.faultline.execution;

import java.util.Locale;

/** Converts fingerprints to and from text of sixteen hexadecimal digits. */
public final class FingerprintFormat {
  FingerprintFormat() {}

  public static String text(long fingerprint) {
    return String.format(Locale.ROOT, "%016x", fingerprint);
  }

  /** Parses a fingerprint, or throws a {@link NumberFormatException}. */
  public static long parse(String text) {
    return Long.parseUnsignedLong(text, 16);
  }
}
