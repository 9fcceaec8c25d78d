package dev.faultline.debugger;

import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.values.Durations;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The words of a debugger command line, consumed one by one. */
final class DebuggerCommandArguments {
  private final List<String> words;
  private int next;

  DebuggerCommandArguments(String line) {
    this.words = Arrays.stream(line.strip().split("\\s+")).filter(word -> !word.isEmpty()).toList();
  }

  boolean isEmpty() {
    return next == words.size();
  }

  /** Consumes the next word, if there is one. */
  Optional<String> next() {
    return isEmpty() ? Optional.empty() : Optional.of(words.get(next++));
  }

  /** Consumes the next word, or throws an error saying that {@code what} was expected. */
  String next(String what) {
    return next().orElseThrow(() -> new CommandException("expected " + what));
  }

  /** Throws if any word is left. */
  void end() {
    if (!isEmpty()) {
      throw new CommandException("'" + words.get(next) + "' is an unexpected extra argument");
    }
  }

  /** Parses a positive integer. */
  static long count(String word, String what) {
    try {
      long count = Long.parseLong(word);
      if (count >= 1) {
        return count;
      }
    } catch (NumberFormatException e) {
      // Fall through to the same error as for a number below 1.
    }
    throw new CommandException("expected " + what + ", got '" + word + "'");
  }

  /** Parses an event number such as {@code #905}. */
  static long event(String word) {
    return count(word.replaceFirst("^#", ""), "an event such as #905");
  }

  /** Resolves a word against the known names, accepting a unique prefix in any case. */
  static String known(String word, String what, Collection<String> known) {
    Optional<String> same = known.stream().filter(each -> each.equalsIgnoreCase(word)).findFirst();
    String prefix = word.toLowerCase(Locale.ROOT);
    List<String> matches =
        same.map(List::of)
            .orElseGet(() ->
                known.stream()
                    .filter(each -> each.toLowerCase(Locale.ROOT).startsWith(prefix))
                    .toList());
    return switch (matches.size()) {
      case 0 ->
          throw new CommandException(
              "there is no " + what + " '" + word + "'" + SpellingSuggester.hint(word, known));
      case 1 -> matches.getFirst();
      default ->
          throw new CommandException(
              "'" + word + "' is ambiguous: it may be " + String.join(" or ", matches));
    };
  }

  /** Parses a time since the start of the run, in virtual nanoseconds. */
  static long moment(String word) {
    try {
      return Durations.parse(word).toNanos();
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "expected a time such as 12.4s or an event such as #905, got '" + word + "'");
    }
  }
}
