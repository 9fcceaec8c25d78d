package dev.faultline.sweep;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.YamlPath;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed {@code --vary} option: {@code PATH=a,b,c}, where an item may be a range {@code
 * FROM..TO:N}. Its values can be counted before the ranges are expanded.
 */
public final class Variation {
  private static final Pattern RANGE = Pattern.compile("([^\\[{'\":]*?)\\.\\.([^:]*):(.*)");

  private final String text;
  private final String path;
  private final List<String> items;

  /** Parses the option's value, or throws an {@link InputException}. */
  public Variation(String text) {
    int equals = text.indexOf('=');
    this.text = text;
    this.path = text.substring(0, Math.max(0, equals));
    if (YamlPath.steps(path).isEmpty()) {
      throw error("expected PATH=a,b,c or PATH=FROM..TO:N, such as workload.rate=100/s..900/s:9");
    }
    if (path.equals("seed")) {
      throw error("the seed cannot be varied; choose the seeds of all points with --seeds");
    }
    this.items = split(text.substring(equals + 1));
    if (items.contains("")) {
      throw error("expected a value after '=' and after each comma");
    }
  }

  BigInteger count() {
    return items.stream()
        .map(RANGE::matcher)
        .map(range -> range.matches() ? count(range) : BigInteger.ONE)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private BigInteger count(Matcher range) {
    String count = range.group(3).strip();
    if (!count.matches("[0-9]+") || new BigInteger(count).compareTo(BigInteger.TWO) < 0) {
      throw error("expected the number of values after ':', at least 2, got '" + count + "'");
    }
    return new BigInteger(count);
  }

  /** Expands the ranges to an axis. The caller must check first that {@link #count()} is small. */
  Axis axis() {
    List<String> values = items.stream().flatMap(this::values).toList();
    Set<String> seen = new HashSet<>();
    for (String value : values) {
      if (!seen.add(Axis.canonical(value))) {
        throw error("'" + value + "' is given twice");
      }
    }
    return Axis.of(path, values);
  }

  private Stream<String> values(String item) {
    Matcher range = RANGE.matcher(item);
    if (!range.matches()) {
      return Stream.of(item);
    }
    Quantity from = end(range.group(1));
    Quantity to = end(range.group(2));
    if (!from.isComparableTo(to)) {
      throw error(
          "expected range bounds of the same type, each with its unit, got " + from + " and " + to);
    }
    return from.stepsTo(to, count(range).intValueExact()).stream().map(Quantity::toString);
  }

  private Quantity end(String end) {
    return Quantity.parse(end)
        .orElseThrow(
            () -> error("expected a rate, duration, share, factor or number, got '" + end + "'"));
  }

  /** Splits at commas outside brackets, braces and quotes. */
  private List<String> split(String values) {
    List<String> parts = new ArrayList<>();
    int start = 0;
    int depth = 0;
    for (int i = 0; i < values.length() && depth >= 0; i = next(values, i)) {
      char character = values.charAt(i);
      if (character == '[' || character == '{') {
        depth++;
      } else if (character == ']' || character == '}') {
        depth--;
      } else if (character == ',' && depth == 0) {
        parts.add(values.substring(start, i).strip());
        start = i + 1;
      }
    }
    if (depth != 0) {
      throw error("expected balanced brackets and braces");
    }
    parts.add(values.substring(start).strip());
    return parts;
  }

  /**
   * Returns the index after the character at {@code at}, or after the whole quoted string that
   * starts there. As in YAML, a quote inside a word is an ordinary character.
   */
  private int next(String values, int at) {
    char quote = values.charAt(at);
    boolean inWord = at > 0 && Character.isLetterOrDigit(values.charAt(at - 1));
    if ((quote != '"' && quote != '\'') || inWord) {
      return at + 1;
    }
    int i = at + 1;
    while (i < values.length() && values.charAt(i) != quote) {
      i += quote == '"' && values.charAt(i) == '\\' ? 2 : 1;
    }
    if (i >= values.length()) {
      throw error("expected a closing " + quote);
    }
    return i + 1;
  }

  /** Returns the values and ranges as they were written. */
  public List<String> items() {
    return List.copyOf(items);
  }

  InputException error(String problem) {
    return new InputException(Place.whole("--vary " + text), problem);
  }
}
