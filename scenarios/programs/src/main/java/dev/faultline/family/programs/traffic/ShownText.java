package dev.faultline.family.programs.traffic;

import java.nio.charset.StandardCharsets;

/** Turns bytes into text of limited length. */
final class ShownText {
  /** The most characters of a statement, request or answer. */
  static final int MAX_TEXT = 2_000;

  static final int MAX_IN_SENTENCE = 240;
  static final int MAX_PARAMETER = 100;

  private ShownText() {}

  static String utf8(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /** Leaves out the middle, because a statement ends with its condition. */
  static String shortened(String text, int most) {
    if (text.length() <= most || text.codePointCount(0, text.length()) <= most) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, most / 2))
        + "…"
        + text.substring(text.offsetByCodePoints(text.length(), 1 - most / 2));
  }
}
