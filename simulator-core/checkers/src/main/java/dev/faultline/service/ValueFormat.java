package dev.faultline.service;

import java.util.Optional;

/** Formats values and operations for the descriptions that models return. */
public final class ValueFormat {
  private static final int MAX_LENGTH = 40;

  private ValueFormat() {}

  /** Returns {@code " = v17"}, or {@code " absent"}. */
  static String value(Optional<String> value) {
    return value.map(ValueFormat::value).orElse(" absent");
  }

  static String value(String value) {
    return " = " + shorten(value);
  }

  /** Describes a compare-and-set; {@code matched} is its result, if known. */
  public static String compareAndSet(
      String what, String expected, String value, Optional<Boolean> matched) {
    String from = shorten(expected);
    String to = shorten(value);
    return matched
        .map(yes ->
            yes
                ? "changed " + what + " from " + from + " to " + to
                : "found " + what + " to be other than " + from)
        .orElse("asked to change " + what + " from " + from + " to " + to);
  }

  /** Abbreviates a long text to its end, which is the part that appends change. */
  static String shorten(String text) {
    if (text.isEmpty()) {
      return "''";
    }
    return text.length() <= MAX_LENGTH ? text : "…" + text.substring(text.length() - MAX_LENGTH);
  }
}
