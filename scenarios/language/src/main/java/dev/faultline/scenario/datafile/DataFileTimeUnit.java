package dev.faultline.scenario.datafile;

import dev.faultline.scenario.tree.TextFileDecoder;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The units of time in data files, with their spellings. */
public enum DataFileTimeUnit {
  NS(1L, "ns|nsecs?|nanos|nanoseconds?"),
  US(1_000L, "[uµμ]s|[uµμ]secs?|micros|microseconds?"),
  MS(1_000_000L, "ms|msecs?|millis|millisecs?|milliseconds?"),
  S(1_000_000_000L, "s|secs?|seconds?"),
  M(60_000_000_000L, "m|mins?|minutes?"),
  H(3_600_000_000_000L, "h|hrs?|hours?");

  /** What a file in another encoding than Unicode has in place of {@code µs}. */
  private static final Pattern UNDECODABLE_UNIT =
      Pattern.compile("(?<!\\p{L})" + TextFileDecoder.UNDECODABLE + "[sS]");

  private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]+)[)\\]]");
  private static final Pattern STATED =
      Pattern.compile("(?:[(\\[](?:in )?|\\bin )(\\p{L}++)(?![-_\\d])");
  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu}\\p{Ll})|(?<=\\p{Ll}{2})(?=\\p{Lu})");

  private final long nanos;
  private final String spellings;

  DataFileTimeUnit(long nanos, String spellings) {
    this.nanos = nanos;
    this.spellings = spellings;
  }

  /** Returns the unit with this spelling, ignoring case. */
  static Optional<DataFileTimeUnit> named(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return Arrays.stream(values()).filter(unit -> lower.matches(unit.spellings)).findFirst();
  }

  /** Returns the unit in a heading such as {@code time (ms)} or {@code latency_us}. */
  public static Optional<DataFileTimeUnit> ofHeading(String heading) {
    List<String> words = words(heading);
    return ofTitle(heading)
        .or(() -> words.isEmpty() ? Optional.empty() : subMinuteUnit(words.getLast()));
  }

  /** Finds a unit in brackets, or an unambiguous unit word (not "US", "min" or "second"). */
  static Optional<DataFileTimeUnit> ofTitle(String title) {
    requireDecodableUnit(title);
    return brackets(title).stream()
        .flatMap(inside -> named(inside.replaceFirst("^in ", "")).stream())
        .findFirst()
        .or(() ->
            words(title).stream()
                .filter(word -> !word.matches("s|us|second"))
                .flatMap(word -> subMinuteUnit(word).stream())
                .findFirst());
  }

  /**
   * Returns the time unit that the title of a round-trip matrix states in brackets or after "in".
   * It ignores "(US)", "(min)" and "over 60 seconds", which mean something else in such a title.
   */
  public static Optional<DataFileTimeUnit> ofMatrixTitle(String title) {
    requireDecodableUnit(title);
    return STATED
        .matcher(title)
        .results()
        .map(found -> found.group(1))
        .filter(word -> !word.equals("US"))
        .flatMap(word -> subMinuteUnit(word).stream())
        .findFirst();
  }

  private static Optional<DataFileTimeUnit> subMinuteUnit(String word) {
    return named(word).filter(unit -> unit.nanos < M.nanos);
  }

  /** Returns the bracketed parts of a heading, which may name a unit. */
  public static List<String> brackets(String heading) {
    return BRACKETS
        .matcher(heading)
        .results()
        .map((MatchResult inside) -> inside.group(1).strip())
        .toList();
  }

  /** Splits a heading into lower-case words, also at {@code camelCase} boundaries. */
  static List<String> words(String heading) {
    return BETWEEN_WORDS
        .splitAsStream(heading)
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Converts to whole nanoseconds, or throws {@link IllegalArgumentException} on overflow. */
  public long toNanos(BigDecimal amount) {
    try {
      return amount.multiply(BigDecimal.valueOf(nanos)).toBigInteger().longValueExact();
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(
          amount + this.toString() + " is too long; check the unit", e);
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static void requireDecodableUnit(String title) {
    if (UNDECODABLE_UNIT.matcher(title).find()) {
      throw new IllegalArgumentException("cannot read the unit in '" + title + "'");
    }
  }
}
