package dev.faultline.scenario.datafile;

import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Implements {@code where}: keeps the rows whose named columns have one of the listed values. */
public final class RowFilter {
  private static final int MAX_SEEN = 30;

  private final List<Condition> conditions = new ArrayList<>();

  /**
   * The condition that a column has one of the wanted values.
   *
   * @param seen the first few rejected values of the column, for the message when no row is left
   * @param matched the wanted values that occurred in some row
   */
  private record Condition(
      int column, String name, List<String> wanted, Set<String> seen, Set<String> matched) {
    boolean accepts(DataFileRow row) {
      String cell = row.cell(column);
      boolean accepted = false;
      for (String pattern : wanted) {
        if (matches(pattern, cell)) {
          matched.add(pattern);
          accepted = true;
        }
      }
      if (!accepted && seen.size() < MAX_SEEN) {
        seen.add(cell);
      }
      return accepted;
    }
  }

  /** Adds a condition; {@code *} in a value stands for any text. */
  public void require(int column, String name, List<String> wanted) {
    conditions.add(
        new Condition(column, name, wanted, new LinkedHashSet<>(), new LinkedHashSet<>()));
  }

  public boolean looksAt(int column) {
    return conditions.stream().anyMatch(condition -> condition.column() == column);
  }

  public boolean isEmpty() {
    return conditions.isEmpty();
  }

  public boolean accepts(DataFileRow row) {
    boolean accepted = true;
    for (Condition condition : conditions) {
      accepted &= condition.accepts(row);
    }
    return accepted;
  }

  private static boolean matches(String pattern, String cell) {
    if (!pattern.contains("*")) {
      return pattern.equals(cell);
    }
    String[] parts = pattern.split("\\*", -1);
    int at = cell.startsWith(parts[0]) ? parts[0].length() : -1;
    for (int i = 1; i < parts.length - 1 && at >= 0; i++) {
      int found = cell.indexOf(parts[i], at);
      at = found < 0 ? -1 : found + parts[i].length();
    }
    return at >= 0 && cell.substring(at).endsWith(parts[parts.length - 1]);
  }

  /** Returns a warning for each filter value that matched no row. */
  public List<String> unmatched() {
    List<String> sentences = new ArrayList<>();
    for (Condition condition : conditions) {
      for (String value : condition.wanted()) {
        if (!condition.matched().contains(value)) {
          String hint = SpellingSuggester.hint(value, condition.seen());
          List<String> others = condition.seen().stream().limit(5).map(v -> "'" + v + "'").toList();
          sentences.add(
              "no row has '"
                  + value
                  + "' in column "
                  + condition.name()
                  + (hint.isEmpty() && !others.isEmpty()
                      ? "; select rows with the key 'where', by values such as "
                          + WordListFormatter.either(others)
                      : hint));
        }
      }
    }
    return sentences;
  }

  public String description() {
    return conditions.stream()
        .map(condition -> condition.name() + " is " + WordListFormatter.either(condition.wanted()))
        .collect(Collectors.joining(" and "));
  }
}
