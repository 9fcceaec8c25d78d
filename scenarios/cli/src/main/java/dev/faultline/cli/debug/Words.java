package dev.faultline.cli.debug;

import dev.faultline.scenario.tree.Spelling;
import dev.faultline.values.Durations;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The words after a command, read one after the other. */
final class Words {
  private final List<String> words;
  private int next;

  Words(String line) {
    this.words = Arrays.stream(line.strip().split("\\s+")).filter(word -> !word.isEmpty()).toList();
  }

  boolean isEmpty() {
    return next == words.size();
  }

  /** The next word, if there is one. */
  Optional<String> next() {
    return isEmpty() ? Optional.empty() : Optional.of(words.get(next++));
  }

  /**
   * The next word.
   *
   * @param what is expected there
   */
  String next(String what) {
    return next().orElseThrow(() -> new Mistake("expected " + what));
  }

  /** Nothing is left. */
  void end() {
    next()
        .ifPresent(word -> {
          throw new Mistake("'" + word + "' is one word too many");
        });
  }

  /** A whole number, at least 1. */
  static long count(String word, String what) {
    try {
      long count = Long.parseLong(word);
      if (count >= 1) {
        return count;
      }
    } catch (NumberFormatException e) {
      // The same line for everything that is no such number.
    }
    throw new Mistake("expected " + what + ", got '" + word + "'");
  }

  /** An event: {@code #905}. */
  static long event(String word) {
    return count(word.replaceFirst("^#", ""), "an event such as #905");
  }

  /** One of some known words, whose beginning is enough when no other begins so. */
  static String known(String word, String what, Collection<String> known) {
    Optional<String> same = known.stream().filter(each -> each.equalsIgnoreCase(word)).findFirst();
    String begun = word.toLowerCase(Locale.ROOT);
    List<String> meant =
        same.map(List::of)
            .orElseGet(() ->
                known.stream()
                    .filter(each -> each.toLowerCase(Locale.ROOT).startsWith(begun))
                    .toList());
    return switch (meant.size()) {
      case 0 ->
          throw new Mistake("there is no " + what + " '" + word + "'" + Spelling.hint(word, known));
      case 1 -> meant.getFirst();
      default -> throw new Mistake("'" + word + "' may be " + String.join(" or ", meant));
    };
  }

  /** A length of time since the start, virtual nanoseconds. */
  static long moment(String word) {
    try {
      return Durations.parse(word).toNanos();
    } catch (IllegalArgumentException e) {
      throw new Mistake(
          "expected a time such as 12.4s or an event such as #905, got '" + word + "'");
    }
  }
}
