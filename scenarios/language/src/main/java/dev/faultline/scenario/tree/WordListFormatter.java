package dev.faultline.scenario.tree;

import java.util.Collection;
import java.util.List;

/** Formats lists of words for messages. */
public final class WordListFormatter {
  WordListFormatter() {}

  /** Joins alternatives: {@code "a"}, {@code "a or b"}, {@code "a, b or c"}. */
  public static String either(Collection<String> words) {
    return joined(words, " or ");
  }

  /** Joins words that all apply: {@code "a, b and c"}. */
  public static String all(Collection<String> words) {
    return joined(words, " and ");
  }

  private static String joined(Collection<String> words, String beforeLast) {
    List<String> all = List.copyOf(words);
    return all.size() < 2
        ? String.join("", all)
        : String.join(", ", all.subList(0, all.size() - 1)) + beforeLast + all.getLast();
  }
}
