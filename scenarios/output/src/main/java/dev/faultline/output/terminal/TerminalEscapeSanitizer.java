package dev.faultline.output.terminal;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prevents terminal escape injection through user-supplied names and values. Control characters and
 * overrides of the writing direction become Unicode escapes, which mean the same in strings of JSON
 * and YAML. Tabs and line ends stay.
 */
public final class TerminalEscapeSanitizer {
  private static final String CONTROL =
      "([\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\t\\n]])";
  private static final Pattern PLAIN = Pattern.compile("\\r\\n|" + CONTROL);

  /**
   * Matches control characters and, as whole sequences, the few ANSI styles that {@link
   * TerminalStyle} and picocli's help use. These styles may stay unescaped, because none hides
   * text.
   */
  private static final Pattern STYLED =
      Pattern.compile("\\r\\n|\\e\\[(?:[0-4]|2[1-4]|3[139]|1;3[1-3])m|" + CONTROL);

  private TerminalEscapeSanitizer() {}

  /** Escapes control characters, except this program's own colour codes if {@code colours}. */
  public static String escaped(String text, boolean colours) {
    return (colours ? STYLED : PLAIN)
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null
                    ? found.group()
                    : "\\u" + HexFormat.of().toHexDigits(found.group(1).charAt(0))));
  }

  /** A writer that escapes all text on its way out, whichever command prints it. */
  public static Writer escaping(Writer target, boolean colours) {
    return new FilterWriter(target) {
      @Override
      public void write(String text, int from, int length) throws IOException {
        out.write(escaped(text.substring(from, from + length), colours));
      }

      @Override
      public void write(char[] text, int from, int length) throws IOException {
        write(new String(text, from, length));
      }

      @Override
      public void write(int character) throws IOException {
        write(String.valueOf((char) character));
      }
    };
  }
}
