package dev.faultline.scenario.tree;

import dev.faultline.scenario.tree.EntryLayout.Style;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Prints trees as YAML: in flow style if a line suffices, and lists of mappings one per line,
 * unless the {@link EntryLayout} of an entry says otherwise.
 */
public final class YamlPrinter {
  private static final int WIDTH = 120;

  /** YAML allows 1024 characters for a key without a question mark before it. */
  private static final int MAX_IMPLICIT_KEY = 1000;

  private static final Pattern WORD = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  /** Matches the words that every YAML parser reads as something else, also as keys. */
  private static final Pattern NOT_TEXT = Pattern.compile("(?i)null|true|false");

  private static final Pattern PATH = Pattern.compile(WORD + "/[A-Za-z0-9_-]+");

  /** Matches text that needs no quotes in flow style. */
  private static final Pattern PLAIN_IN_FLOW =
      Pattern.compile("[\\p{L}0-9_./-][\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} &&[^:#,\\[\\]{}]]*");

  /** Matches text that needs no quotes in block style. */
  private static final Pattern PLAIN =
      Pattern.compile("[\\p{L}0-9_./-][\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} &&[^:#]]*");

  /** Matches unquoted text that YAML 1.1 or 1.2 would not read as a string. */
  private static final Pattern AMBIGUOUS =
      Pattern.compile(
          "(?i)true|false|yes|no|on|off|y|n|null"
              + "|[-+]?[.0-9][0-9_,.]*(e[-+]?[0-9]+)?|0[xob][0-9a-f_]+|[-+]?\\.(inf|nan)"
              + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}.*|[-.]|-\\s.*|.*\\s|(---|\\.\\.\\.).*");

  private final StringBuilder out = new StringBuilder();

  /** A recording repeats a few keys and names thousands of times; each is examined once. */
  private final Map<String, String> keys = new HashMap<>();

  private final Map<String, String> flowTexts = new HashMap<>();

  YamlPrinter() {}

  public static String print(Mapping document) {
    YamlPrinter printer = new YamlPrinter();
    document.entries().forEach(entry -> printer.entry(entry, 0));
    return printer.out.toString();
  }

  private void entry(Entry entry, int indent) {
    EntryLayout layout = entry.layout();
    String margin = " ".repeat(indent);
    commentLines(layout.above(), margin);
    // Files that are laid out for editing spell a key such as web/default as users do.
    boolean isPath =
        layout.style() != Style.AUTOMATIC
            && entry.key().length() <= MAX_IMPLICIT_KEY
            && PATH.matcher(entry.key()).matches();
    out.append(margin).append(isPath ? entry.key() : key(entry, "\n" + margin)).append(':');
    value(entry.value(), layout, indent);
    commentLines(layout.below(), margin);
  }

  /** Prints the value of a key that has just been printed. */
  private void value(Tree value, EntryLayout layout, int indent) {
    Optional<String> line = oneLine(value, layout.style(), indent);
    line.ifPresent(text -> out.append(' ').append(text));
    endLine(layout.comment());
    if (line.isPresent()) {
      return;
    }
    switch (value) {
      case Mapping mapping -> mapping.entries().forEach(entry -> entry(entry, indent + 2));
      case Sequence sequence -> items(sequence.items(), layout, indent + 2);
      case Scalar scalar -> throw new AssertionError("a scalar cannot be printed as a block");
    }
  }

  /** Formats a value for the line of its key, unless it is to be a block. */
  private Optional<String> oneLine(Tree value, Style style, int indent) {
    if (value instanceof Scalar scalar) {
      return Optional.of(scalar(scalar, indent == 0 ? PLAIN : PLAIN_IN_FLOW));
    }
    // An empty block would be read as null.
    if (style == Style.FLOW || isEmpty(value)) {
      return Optional.of(inLine(value));
    }
    if (style != Style.AUTOMATIC || isTable(value) || hasLongList(value)) {
      return Optional.empty();
    }
    int column = out.length() - (out.lastIndexOf("\n") + 1);
    return Optional.of(inLine(value)).filter(line -> column + 1 + line.length() <= WIDTH);
  }

  /** Prints each list entry on one line, even if it is too wide. */
  private void items(List<Tree> items, EntryLayout layout, int indent) {
    Iterator<String> comments = layout.itemComments().iterator();
    for (Tree item : items) {
      out.repeat(' ', indent).append("- ");
      if (layout.style() == Style.QUOTED_BLOCK
          && item instanceof Scalar scalar
          && scalar.kind() == Kind.TEXT
          && scalar.text().codePoints().allMatch(YamlPrinter::isVisible)) {
        out.append('\'').append(scalar.text().replace("'", "''")).append('\'');
      } else {
        flow(item);
      }
      endLine(comments.hasNext() ? comments.next() : "");
    }
  }

  private void commentLines(List<String> lines, String margin) {
    for (String line : lines) {
      out.append(margin).append('#');
      commentText(line);
    }
  }

  private void endLine(String comment) {
    if (comment.isEmpty()) {
      out.append('\n');
    } else {
      out.append(" #");
      commentText(comment);
    }
  }

  /** Comments have no escapes, and what follows a line break in one would be read as YAML. */
  private void commentText(String text) {
    out.append(' ');
    text.codePoints().forEach(c -> out.appendCodePoint(isVisible(c) ? c : '?'));
    out.append('\n');
  }

  private static boolean isEmpty(Tree value) {
    return (value instanceof Mapping mapping && mapping.entries().isEmpty())
        || (value instanceof Sequence sequence && sequence.items().isEmpty());
  }

  /** Detects values that cannot fit on a line, without the cost of formatting them. */
  private static boolean hasLongList(Tree value) {
    return switch (value) {
      case Sequence sequence -> sequence.items().size() > WIDTH;
      case Mapping mapping ->
          mapping.entries().stream().map(Entry::value).anyMatch(YamlPrinter::hasLongList);
      case Scalar scalar -> false;
    };
  }

  private static boolean isTable(Tree value) {
    return value instanceof Sequence sequence
        && !sequence.items().isEmpty()
        && sequence.items().stream().allMatch(Mapping.class::isInstance);
  }

  /** Formats a value on one line, in flow style. */
  public static String inLine(Tree tree) {
    YamlPrinter printer = new YamlPrinter();
    printer.flow(tree);
    return printer.out.toString();
  }

  private void flow(Tree tree) {
    switch (tree) {
      case Scalar scalar when scalar.kind() != Kind.TEXT || isDuration(scalar.text()) ->
          out.append(scalar.text());
      case Scalar scalar ->
          out.append(
              flowTexts.computeIfAbsent(scalar.text(), text -> scalar(scalar, PLAIN_IN_FLOW)));
      case Sequence sequence -> {
        String separator = "";
        out.append('[');
        for (Tree item : sequence.items()) {
          out.append(separator);
          flow(item);
          separator = ", ";
        }
        out.append(']');
      }
      case Mapping mapping -> {
        String separator = " ";
        out.append('{');
        for (Entry entry : mapping.entries()) {
          out.append(separator).append(key(entry, " ")).append(": ");
          flow(entry.value());
          separator = ", ";
        }
        out.append(mapping.entries().isEmpty() ? "}" : " }");
      }
    }
  }

  /** Recognizes the time of an operation, such as {@code 1.5ms}, which never needs quotes. */
  private static boolean isDuration(String text) {
    int unit = text.endsWith("ms") || text.endsWith("us") ? text.length() - 2 : text.length() - 1;
    for (int i = 0; i < unit; i++) {
      char c = text.charAt(i);
      if ((c < '0' || c > '9') && (c != '.' || i == 0)) {
        return false;
      }
    }
    return unit > 0 && text.endsWith("s");
  }

  /**
   * Quotes a key unless it is a plain word; YAML 1.2 reads even {@code on} as a string.
   *
   * @param separator what must stand between an explicit key and its colon
   */
  private String key(Entry entry, String separator) {
    String key =
        keys.computeIfAbsent(
            entry.key(),
            name ->
                WORD.matcher(name).matches() && !NOT_TEXT.matcher(name).matches()
                    ? name
                    : quoted(name));
    return key.length() <= MAX_IMPLICIT_KEY ? key : "? " + key + separator;
  }

  private static String scalar(Scalar scalar, Pattern plain) {
    String text = scalar.text();
    boolean bare =
        scalar.kind() != Kind.TEXT
            || (plain.matcher(text).matches() && !AMBIGUOUS.matcher(text).matches());
    return bare ? text : quoted(text);
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints().forEach(c -> escape(c, quoted));
    return quoted.append('"').toString();
  }

  private static void escape(int c, StringBuilder quoted) {
    switch (c) {
      case '"' -> quoted.append("\\\"");
      case '\\' -> quoted.append("\\\\");
      case '\n' -> quoted.append("\\n");
      case '\t' -> quoted.append("\\t");
      default -> {
        if (isVisible(c)) {
          quoted.appendCodePoint(c);
        } else {
          quoted.append(String.format(Locale.ROOT, "\\U%08x", c));
        }
      }
    }
  }

  private static boolean isVisible(int c) {
    if (c == 0xFFFE || c == 0xFFFF) {
      return false; // the only other characters that YAML forbids (section 5.1)
    }
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
