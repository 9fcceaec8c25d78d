package dev.faultline.histories.syntax;

import clojure.lang.AFn;
import clojure.lang.BigInt;
import clojure.lang.EdnReader;
import clojure.lang.IFn;
import clojure.lang.IPersistentMap;
import clojure.lang.Keyword;
import clojure.lang.RT;
import clojure.lang.Symbol;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Streams a sequence of EDN values, or the elements of one vector or list. Tags are ignored. */
public final class EdnEntryReader {
  private final Interner interner = new Interner();
  private final IPersistentMap options = ignoringTags();

  private static IPersistentMap ignoringTags() {
    IFn untagged =
        new AFn() {
          @Override
          public Object invoke(Object value) {
            return value;
          }

          @Override
          public Object invoke(Object tag, Object value) {
            return value;
          }
        };
    IPersistentMap builtIn =
        RT.map(Symbol.intern("inst"), untagged, Symbol.intern("uuid"), untagged);
    return RT.map(Keyword.intern("default"), untagged, Keyword.intern("readers"), builtIn);
  }

  /** Reads all entries, or throws a {@link MalformedLineException}. */
  public void read(CharacterSource text, HistoryEntrySink sink) {
    EdnInput input = new EdnInput(text);
    int closer =
        switch (peek(input, text)) {
          case '[' -> ']';
          case '(' -> ')';
          case CharacterSource.END ->
              throw new MalformedLineException(
                  1, "expected a history, but the file has only comments");
          default -> CharacterSource.END;
        };
    if (closer != CharacterSource.END) {
      input.read();
    }
    long line = text.line();
    for (int next = peek(input, text); next != closer; next = peek(input, text)) {
      if (next == CharacterSource.END) {
        throw new MalformedLineException(
            line, "malformed EDN: expected '" + (char) closer + "', got the end of the file");
      }
      text.startEntry();
      line = text.line();
      sink.accept(value(input, line), line);
    }
    input.read();
    if (peek(input, text) != CharacterSource.END) {
      throw new MalformedLineException(
          text.line(), "malformed EDN: expected the end of the file after '" + (char) closer + "'");
    }
  }

  /** Parses a text that holds exactly one value; a problem is reported for the given line. */
  public @Nullable Object parse(String text, long line) {
    CharacterSource source = new CharacterSource(text, line);
    EdnInput input = new EdnInput(source);
    Object value = value(input, line);
    if (peek(input, source) != CharacterSource.END) {
      throw new MalformedLineException(
          line, "expected one EDN value, got " + ParsedValueHelpers.show(text));
    }
    return value;
  }

  /** Returns the first character of the next value that is not discarded with {@code #_}. */
  private int peek(EdnInput input, CharacterSource text) {
    try {
      while (input.skipDiscardMark()) {
        value(input, text.line());
      }
      return input.peekToken();
    } catch (IllegalArgumentException e) {
      throw malformed(e, text.line());
    }
  }

  private @Nullable Object value(EdnInput input, long line) {
    try {
      return plain(EdnReader.read(input, options));
    } catch (RuntimeException e) { // Clojure has no exception type for syntax errors
      throw malformed(e, line);
    } catch (StackOverflowError e) {
      // Chains of tags or discards nest without brackets.
      throw new MalformedLineException(line, "malformed EDN: " + HistoryInputLimits.TOO_DEEP);
    }
  }

  private static MalformedLineException malformed(RuntimeException cause, long line) {
    if (cause instanceof MalformedLineException located) {
      return new MalformedLineException(line, String.valueOf(located.getMessage()));
    }
    String problem =
        String.valueOf(cause.getMessage())
            .replace("EOF while reading", "the input ends within a value")
            .replace("value string", "string");
    return new MalformedLineException(line, "malformed EDN: " + problem);
  }

  /** Converts Clojure's values to those of the JSON parser. */
  private @Nullable Object plain(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case String text -> interner.intern(text);
      case Long number -> interner.intern(number);
      case List<?> list -> addAll(list, new ArrayList<@Nullable Object>(list.size()));
      case Set<?> set -> addAll(set, new LinkedHashSet<@Nullable Object>());
      case Map<?, ?> map -> plainMap(map);
      case BigInt integer -> integer.bipart == null ? (Object) integer.longValue() : integer.bipart;
      case Boolean truth -> truth;
      case Double number when Double.isFinite(number) -> number;
      case BigDecimal number -> number;
      default -> value.toString();
    };
  }

  private Object addAll(Collection<?> elements, Collection<@Nullable Object> copy) {
    for (Object element : elements) {
      copy.add(plain(element));
    }
    return copy;
  }

  private Object plainMap(Map<?, ?> map) {
    Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
    map.forEach((key, value) -> copy.put(plain(key), plain(value)));
    return copy;
  }
}
