package dev.faultline.scenario.tree;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Detects Unicode look-alikes of YAML's space and colon, which often come with copied text. */
public final class UnicodeConfusableDetector {
  private static final char FULL_WIDTH_COLON = '\uFF1A';

  /** Matches quoted text and comments, where any character is allowed. */
  private static final Pattern HARMLESS = Pattern.compile("\"[^\"]*\"|'[^']*'|(^| )#.*");

  UnicodeConfusableDetector() {}

  /**
   * Returns an error suffix that names the first look-alike in the error's line or the line above,
   * where the value may begin; an empty string if there is none.
   */
  public static String hint(String text, Place place) {
    List<String> lines = text.lines().limit(place.line()).toList();
    for (int line = Math.max(1, place.line() - 1); line <= lines.size(); line++) {
      String written =
          HARMLESS
              .matcher(lines.get(line - 1))
              .replaceAll(part -> " ".repeat(part.group().length()));
      for (int i = 0; i < written.length(); i++) {
        if (isLookAlike(written.charAt(i))) {
          return String.format(
              Locale.ROOT,
              "; line %d has a %s (U+%04X) in column %d, where YAML accepts only the ASCII character",
              line,
              Character.getName(written.charAt(i)).toLowerCase(Locale.ROOT),
              (int) written.charAt(i),
              i + 1);
        }
      }
    }
    return "";
  }

  private static boolean isLookAlike(char c) {
    return c == FULL_WIDTH_COLON || (c != ' ' && Character.isSpaceChar(c));
  }
}
