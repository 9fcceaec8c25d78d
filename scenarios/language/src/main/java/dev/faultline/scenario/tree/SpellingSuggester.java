package dev.faultline.scenario.tree;

import dev.faultline.values.SpellingSuggestion;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Suggests the known word that a misspelled word is closest to. */
public final class SpellingSuggester {
  SpellingSuggester() {}

  /** Returns a message suffix like {@code "; did you mean 'loss'?"}; empty if no word is close. */
  public static String hint(String word, Collection<String> known) {
    return SpellingSuggestion.hint(word, known);
  }

  /** Returns the closest known word, the first on a tie; at most a third of it may differ. */
  public static Optional<String> nearest(String word, Collection<String> known) {
    return SpellingSuggestion.nearest(word, known);
  }

  /** Returns whether a known word is close, and at most this many edits away. */
  public static boolean isWithin(int edits, String word, Collection<String> known) {
    List<String> similar =
        known.stream().filter(other -> Math.abs(other.length() - word.length()) <= edits).toList();
    return nearest(word, similar)
        .filter(near ->
            SpellingSuggestion.distance(
                    word.toLowerCase(Locale.ROOT), near.toLowerCase(Locale.ROOT))
                <= edits)
        .isPresent();
  }
}
