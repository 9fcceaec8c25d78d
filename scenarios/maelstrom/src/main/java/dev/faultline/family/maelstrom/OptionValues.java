package dev.faultline.family.maelstrom;

import dev.faultline.scenario.ScenarioOptionsPlugin.Option;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.WordListFormatter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the values of options, and throws {@link IllegalArgumentException} for a bad one. */
record OptionValues(Map<Option, List<String>> given) {
  private static final Pattern NUMBER =
      Pattern.compile("[0-9]{1,12}(\\.[0-9]{0,9})?|\\.[0-9]{1,9}");
  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

  boolean hasAny(MaelstromOption... options) {
    return Stream.of(options).anyMatch(option -> given.containsKey(option.option()));
  }

  List<String> all(MaelstromOption option) {
    return given.getOrDefault(option.option(), List.of());
  }

  Optional<String> text(MaelstromOption option) {
    return all(option).stream().findFirst();
  }

  /** Returns the items of a comma-separated list. */
  List<String> items(MaelstromOption option) {
    return text(option).stream()
        .flatMap(text -> Stream.of(COMMA.split(text.strip(), -1)))
        .distinct()
        .toList();
  }

  Optional<String> word(MaelstromOption option, List<String> known) {
    return text(option).map(word -> among(option, word, known));
  }

  List<String> words(MaelstromOption option, List<String> known) {
    return items(option).stream().map(word -> among(option, word, known)).toList();
  }

  private static String among(MaelstromOption option, String word, List<String> known) {
    if (!known.contains(word)) {
      throw new IllegalArgumentException(
          expected(option, WordListFormatter.either(known), word).getMessage()
              + SpellingSuggester.hint(word, known));
    }
    return word;
  }

  Optional<Integer> count(MaelstromOption option) {
    return text(option).map(text -> count(option, text, "a whole number of at least 1"));
  }

  /** Parses a positive integer in the option's value. */
  int count(MaelstromOption option, String digits, String expectation) {
    if (!digits.matches("0*[1-9][0-9]{0,8}")) {
      throw expected(option, expectation, text(option).orElse(digits));
    }
    return Integer.parseInt(digits);
  }

  /** Returns a decimal number between two bounds, both included. */
  Optional<BigDecimal> number(
      MaelstromOption option, double least, double most, String expectation) {
    return text(option)
        .map(text ->
            Optional.of(text)
                .filter(NUMBER.asMatchPredicate())
                .map(BigDecimal::new)
                .filter(number -> number.doubleValue() >= least && number.doubleValue() <= most)
                .orElseThrow(() -> expected(option, expectation, text)));
  }

  static IllegalArgumentException expected(MaelstromOption option, String what, String got) {
    return new IllegalArgumentException(option + ": expected " + what + ", got '" + got + "'");
  }
}
