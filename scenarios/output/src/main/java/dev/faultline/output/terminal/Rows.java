package dev.faultline.output.terminal;

import dev.faultline.reports.page.Overview;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds two-column terminal output, with labels on the left and values on the right. */
public final class Rows {
  /** A space between groups of digits, or before a unit of time or a percent sign. */
  private static final Pattern WITHIN_NUMBER = Pattern.compile("\\d (\\d{3}(?!\\d)|%|[nmu]?s\\b)");

  public static final int WIDTH = 96;
  static final int NAME = 14;
  private static final String INDENT = "  ";
  public static final int VALUE_WIDTH = WIDTH - INDENT.length() - NAME;
  private static final String SEPARATOR = " · ";

  private final TerminalStyle ink;
  private final StringBuilder text = new StringBuilder();
  private final List<Overview.Note> notes = new ArrayList<>();

  public Rows(TerminalStyle ink) {
    this.ink = ink;
  }

  /** Adds a row, wrapping the value within its column. */
  public Rows row(String name, String value) {
    return note(name, List.of(value)).row(name, NAME, wrap(value, VALUE_WIDTH));
  }

  /** Adds a row of items, wrapping only between them. */
  public Rows items(String name, List<String> items) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String item : items) {
      if (!line.isEmpty() && line.length() + SEPARATOR.length() + item.length() > VALUE_WIDTH) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : SEPARATOR).append(item.replace('\n', ' '));
    }
    lines.add(line.toString());
    return note(name, List.of(String.join(SEPARATOR, items))).row(name, NAME, lines);
  }

  /** Adds a row with several lines, or nothing if there are none. */
  public Rows row(String name, List<String> lines) {
    return note(name, lines).row(name, NAME, lines);
  }

  /** Keeps a row unwrapped, for a page. One without a label continues the previous. */
  private Rows note(String name, List<String> texts) {
    if (!texts.isEmpty()) {
      notes.add(new Overview.Note(name, texts));
    }
    return this;
  }

  List<Overview.Note> notes() {
    return List.copyOf(notes);
  }

  private Rows row(String name, int width, List<String> lines) {
    if (name.length() >= width) {
      text.append(ink.faint(INDENT + name)).append('\n');
      return row("", width, lines);
    }
    String label = INDENT + pad(name, width);
    for (int i = 0; i < lines.size(); i++) {
      text.append(i == 0 ? ink.faint(label) : " ".repeat(label.length()))
          .append(ink.legible(lines.get(i)))
          .append('\n');
    }
    return this;
  }

  /** Adds a row of sentences, whose continuation lines are indented so that each stands out. */
  public Rows sentences(String name, List<String> sentences) {
    return note(name, sentences)
        .row(name, NAME, sentences.stream().flatMap(Rows::hanging).toList());
  }

  private static Stream<String> hanging(String sentence) {
    List<String> lines = wrap(sentence, VALUE_WIDTH - INDENT.length());
    return Stream.concat(lines.stream().limit(1), lines.stream().skip(1).map(INDENT::concat));
  }

  /** Adds a row per entry, widening the label column to fit the longest key. */
  public Rows rows(SequencedMap<String, String> entries) {
    int width = entries.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
    entries.forEach((name, value) ->
        row(name, Math.max(NAME, width), wrap(value, WIDTH - INDENT.length() - width)));
    return this;
  }

  /** Adds a row without wrapping, so that it can be copied. */
  public Rows whole(String name, String value) {
    return row(name, List.of(value));
  }

  /** Adds an indented line without a label. */
  public Rows line(int indent, String line) {
    text.append(" ".repeat(indent)).append(ink.legible(line)).append('\n');
    return this;
  }

  /** Adds an empty line. */
  public Rows gap() {
    text.append('\n');
    return this;
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** Pads a text to a width, with at least one space. */
  public static String pad(String text, int width) {
    return text + " ".repeat(Math.max(1, width - text.length()));
  }

  /** Wraps a text at spaces, except those that group the digits of a number. */
  public static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    String rest = text.replace('\n', ' ');
    while (rest.length() > width) {
      int space = rest.lastIndexOf(' ', width);
      while (space > 0 && isWithinNumber(rest, space)) {
        space = rest.lastIndexOf(' ', space - 1);
      }
      int at = space > 0 ? space : width;
      lines.add(rest.substring(0, at));
      rest = rest.substring(at).stripLeading();
    }
    lines.add(rest);
    return lines;
  }

  private static boolean isWithinNumber(String text, int space) {
    return WITHIN_NUMBER.matcher(text).region(space - 1, text.length()).lookingAt();
  }
}
