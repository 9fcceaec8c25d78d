package dev.faultline.output.terminal;

import org.jline.utils.AttributedString;

/**
 * A terminal style: applies colours, and falls back to ASCII where necessary.
 *
 * @param colours whether the terminal supports ANSI colours
 * @param unicode whether the terminal can show non-ASCII characters
 */
public record TerminalStyle(boolean colours, boolean unicode) {
  /** No colours and only ASCII, as for a file or a pipe in a non-UTF-8 locale. */
  public static final TerminalStyle PLAIN = new TerminalStyle(false, false);

  /** For texts that go to a page. */
  public static final TerminalStyle PAGE = new TerminalStyle(false, true);

  private static final String RESET = "\u001b[0m";

  /** Styles a success in green. */
  public String good(String text) {
    return coloured("\u001b[1;32m", text);
  }

  /** Styles a failure in red. */
  public String bad(String text) {
    return coloured("\u001b[1;31m", text);
  }

  /** Styles an undecided result in yellow. */
  public String doubtful(String text) {
    return coloured("\u001b[1;33m", text);
  }

  /** Styles text in bold. */
  public String strong(String text) {
    return coloured("\u001b[1m", text);
  }

  /** Dims text. */
  public String faint(String text) {
    return coloured("\u001b[2m", text);
  }

  private String coloured(String code, String text) {
    return colours && !text.isEmpty() ? code + text + RESET : text;
  }

  /** Returns the number of terminal columns that a text takes, without its colour codes. */
  static int width(String text) {
    return AttributedString.fromAnsi(text).columnLength();
  }

  /** Escapes control characters, and replaces those that the terminal cannot show. */
  public String legible(String raw) {
    String text = TerminalEscapeSanitizer.escaped(raw, colours);
    if (unicode) {
      return text;
    }
    StringBuilder ascii = new StringBuilder(text.length());
    text.codePoints().forEach(c -> ascii.append(inAscii(c)));
    return ascii.toString();
  }

  private static String inAscii(int character) {
    return switch (character) {
      case '·' -> "|";
      case '→' -> "->";
      case '–', '—' -> "-";
      case '…' -> "...";
      case '×' -> "x";
      case '≠' -> "!=";
      case '✓' -> "+";
      case '✗' -> "x";
      case 'µ', 'μ' -> "u";
      case '‘', '’' -> "'";
      case '“', '”' -> "\"";
      default -> character < 128 ? Character.toString(character) : "?";
    };
  }
}
