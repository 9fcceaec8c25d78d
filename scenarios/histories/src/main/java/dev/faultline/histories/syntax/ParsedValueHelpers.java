package dev.faultline.histories.syntax;

import dev.faultline.values.SpellingSuggestion;
import dev.faultline.values.UnknownWordException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks and prints plain values. A failed check throws an {@link IllegalArgumentException}. */
public final class ParsedValueHelpers {
  private static final int SHOWN_LENGTH = 60;

  private ParsedValueHelpers() {}

  public static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  public static IllegalArgumentException expected(String what, @Nullable Object value) {
    return new IllegalArgumentException("expected " + what + ", got " + show(value));
  }

  /** Returns the exception for a word that is none of the known ones; it suggests the nearest. */
  public static IllegalArgumentException unknown(
      String what, @Nullable Object word, List<String> known) {
    String text = shorten(word instanceof String string ? string : edn(word), SHOWN_LENGTH);
    return new IllegalArgumentException(
        new UnknownWordException(what, text, known).getMessage()
            + SpellingSuggestion.hint(text, known));
  }

  /** Returns the value of a field that must be present, though it may be null. */
  public static @Nullable Object field(Map<?, ?> fields, String name) {
    Object value = fields.get(name);
    if (value == null && !fields.containsKey(name)) {
      List<String> present = fields.keySet().stream().map(String::valueOf).toList();
      throw new IllegalArgumentException(
          "expected the field '"
              + name
              + "'"
              + SpellingSuggestion.nearest(name, present)
                  .map(near -> ", got '" + near + "'")
                  .orElse(""));
    }
    return value;
  }

  public static long integer(@Nullable Object value, String what) {
    if (value instanceof Long number) {
      return number;
    }
    throw expected("a 64-bit integer as " + what, value);
  }

  public static String string(@Nullable Object value, String what) {
    if (value instanceof String text) {
      return text;
    }
    throw expected("a string as " + what, value);
  }

  /** Returns a value that is neither null nor a collection. */
  public static Object scalar(@Nullable Object value, String what) {
    if (value instanceof Number || value instanceof String || value instanceof Boolean) {
      return value;
    }
    throw expected("a number, string or keyword as " + what, value);
  }

  public static Object present(@Nullable Object value, String what) {
    if (value == null) {
      throw expected(what, null);
    }
    return value;
  }

  /** Returns the elements of a list or set; as in Clojure, nil is an empty collection. */
  public static List<?> elements(@Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    if (value instanceof Collection<?> elements && !elements.contains(null)) {
      return List.copyOf(elements);
    }
    throw expected("a collection of elements other than nil", value);
  }

  public static List<?> list(@Nullable Object value, String what) {
    if (value instanceof List<?> elements) {
      return elements;
    }
    throw expected(what, value);
  }

  public static List<?> tuple(@Nullable Object value, int size, String what) {
    if (value instanceof List<?> elements && elements.size() == size) {
      return elements;
    }
    throw expected(what, value);
  }

  public static Map<?, ?> map(@Nullable Object value, String what) {
    if (value instanceof Map<?, ?> fields) {
      return fields;
    }
    throw expected(what, value);
  }

  /** Prints the start of a value for a message. */
  public static String show(@Nullable Object value) {
    return shorten(edn(value), SHOWN_LENGTH);
  }

  /** Returns the start of a text on one line, without control characters. */
  public static String shorten(String text, int length) {
    String start = text.length() > length ? text.substring(0, length) + "..." : text;
    return start.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", "?");
  }

  /** Prints a value as EDN, so that equal values, and only those, have the same text. */
  public static String edn(@Nullable Object value) {
    return switch (value) {
      case null -> "nil";
      case String text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case List<?> list -> join("[", list.stream().map(ParsedValueHelpers::edn), "]");
      case Set<?> set -> join("#{", set.stream().map(ParsedValueHelpers::edn).sorted(), "}");
      case Map<?, ?> map ->
          join(
              "{",
              map.entrySet().stream()
                  .map(entry -> edn(entry.getKey()) + " " + edn(entry.getValue()))
                  .sorted(),
              "}");
      case BigDecimal decimal -> decimal + "M";
      default -> value.toString();
    };
  }

  private static String join(String open, Stream<String> elements, String close) {
    return elements.collect(Collectors.joining(" ", open, close));
  }
}
