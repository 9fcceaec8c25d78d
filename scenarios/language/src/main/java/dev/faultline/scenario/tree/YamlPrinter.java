package dev.faultline.scenario.tree;

import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints trees as YAML: in flow style if a line suffices, and lists of mappings one per line. */
public class YamlPrinter {
  private static final int WIDTH = 120;

  /** YAML allows 1024 characters for a key without a question mark before it. */
  private static final int MAX_IMPLICIT_KEY = 1000;

  private static final Pattern WORD = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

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

  YamlPrinter() {}

  public static String print(Mapping document) {
    YamlPrinter printer = new YamlPrinter();
    document.entries().forEach(entry -> printer.entry(entry, 0));
    return printer.out.toString();
  }

  private void entry(Entry entry, int indent) {
    String margin = " ".repeat(indent);
    out.append(margin).append(key(entry, "\n" + margin)).append(':');
    value(entry.value(), indent);
  }

  /** Prints the value of a key that has just been printed. */
  private void value(Tree value, int indent) {
    if (value instanceof Scalar scalar) {
      out.append(' ').append(scalar(scalar, indent == 0 ? PLAIN : PLAIN_IN_FLOW)).append('\n');
      return;
    }

    int column = out.length() - (out.lastIndexOf("\n") + 1);
    if (!isTable(value) && !hasLongList(value) && column + 1 + inLine(value).length() <= WIDTH) {
      out.append(' ').append(inLine(value)).append('\n');
      return;
    }
    out.append('\n');
    switch (value) {
      case Mapping mapping -> mapping.entries().forEach(entry -> entry(entry, indent + 2));
      case Sequence sequence -> sequence.items().forEach(item -> item(item, indent + 2));
      case Scalar scalar -> throw new AssertionError("a scalar cannot be printed as a block");
    }
  }

  /** Prints a list entry on one line, even if it is too wide. */
  private void item(Tree item, int indent) {
    out.append(" ".repeat(indent)).append("- ").append(inLine(item)).append('\n');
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
    return switch (tree) {
      case Scalar scalar -> scalar(scalar, PLAIN_IN_FLOW);
      case Sequence sequence ->
          sequence.items().stream()
              .map(YamlPrinter::inLine)
              .collect(Collectors.joining(", ", "[", "]"));
      case Mapping mapping when mapping.entries().isEmpty() -> "{}";
      case Mapping mapping ->
          mapping.entries().stream()
              .map(entry -> key(entry, " ") + ": " + inLine(entry.value()))
              .collect(Collectors.joining(", ", "{ ", " }"));
    };
  }

  /**
   * Quotes a key unless it is a plain word; YAML 1.2 reads even {@code on} as a string.
   *
   * @param separator what must stand between an explicit key and its colon
   */
  private static String key(Entry entry, String separator) {
    String key = WORD.matcher(entry.key()).matches() ? entry.key() : quoted(entry.key());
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
