package dev.faultline.scenario.tree;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Characters that look like the space and the colon of YAML and are others. Text that was copied
 * from a page or typed on another keyboard has them, and no eye finds them.
 */
public final class LookAlikes {
  private static final char FULL_WIDTH_COLON = '\uFF1A';

  /** In quotes and in comments any space is as good as another. */
  private static final Pattern HARMLESS = Pattern.compile("\"[^\"]*\"|'[^']*'|(^| )#.*");

  private LookAlikes() {}

  /**
   * What to add to a message about a place: the first such character of its line or the line above,
   * where a value may have begun. Nothing when there is none.
   */
  public static String hint(String text, Place place) {
    List<String> lines = text.lines().limit(place.line()).toList();
    for (int line = Math.max(1, place.line() - 1); line <= lines.size(); line++) {
      String written =
          HARMLESS
              .matcher(lines.get(line - 1))
              .replaceAll(part -> " ".repeat(part.group().length()));
      for (int i = 0; i < written.length(); i++) {
        if (deceives(written.charAt(i))) {
          return String.format(
              Locale.ROOT,
              "; line %d has a %s (U+%04X) in column %d, where YAML knows the plain one only",
              line,
              Character.getName(written.charAt(i)).toLowerCase(Locale.ROOT),
              (int) written.charAt(i),
              i + 1);
        }
      }
    }
    return "";
  }

  private static boolean deceives(char c) {
    return c == FULL_WIDTH_COLON || (c != ' ' && Character.isSpaceChar(c));
  }
}
