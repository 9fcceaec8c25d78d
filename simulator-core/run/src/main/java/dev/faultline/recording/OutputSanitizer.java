package dev.faultline.recording;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a program's output safe to show in a terminal, a file or a page. */
public final class OutputSanitizer {
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\t]]");

  private OutputSanitizer() {}

  /**
   * Removes ANSI colours from a line. Other control characters except tabs, unpaired surrogates and
   * overrides of the writing direction become Unicode escapes.
   */
  public static String of(String line) {
    return CONTROL
        .matcher(COLOUR.matcher(line).replaceAll(""))
        .replaceAll(found ->
            Matcher.quoteReplacement("\\u" + HexFormat.of().toHexDigits(found.group().charAt(0))));
  }
}
