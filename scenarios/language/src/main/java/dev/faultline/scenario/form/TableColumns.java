package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.DataFileTable;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The columns of a table. Indexes start at 0; users number columns from 1.
 *
 * @param headings empty if the file has no header row
 */
record TableColumns(List<String> headings, int count) {
  private static final int MAX_LISTED = 20;

  static TableColumns of(DataFileTable table) {
    int widest =
        table.sample().stream()
            .filter(row -> !row.beginsWithHash())
            .mapToInt(row -> row.cells().size())
            .max()
            .orElse(1);
    return new TableColumns(
        table.headings(), table.headings().isEmpty() ? widest : table.headings().size());
  }

  /** Finds the column with this heading, ignoring case, punctuation and a unit in brackets. */
  OptionalInt find(String name) {
    OptionalInt exact = first(name::equals);
    String key = key(name);
    return exact.isPresent() || key.isEmpty() ? exact : first(heading -> key(heading).equals(key));
  }

  private OptionalInt first(Predicate<String> fits) {
    return IntStream.range(0, headings.size()).filter(i -> fits.test(headings.get(i))).findFirst();
  }

  private static String key(String heading) {
    return heading.replaceAll("[(\\[].*|[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the column that a scenario names by heading or number. */
  int named(Value name) {
    String text = Codecs.TEXT.read(name);
    if (text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= count) {
      return Integer.parseInt(text) - 1;
    }
    return find(text).orElseThrow(() -> name.unknownWord("a column (" + all() + ")", headings));
  }

  String name(int column) {
    boolean numbered = column >= headings.size() || headings.get(column).matches("[0-9]*");
    return numbered ? Integer.toString(column + 1) : "'" + headings.get(column) + "'";
  }

  String all() {
    if (headings.isEmpty()) {
      return count == 1 ? "1" : "1 to " + count;
    }
    return WordListFormatter.either(
            IntStream.range(0, Math.min(count, MAX_LISTED)).mapToObj(this::name).toList())
        + (count > MAX_LISTED ? ", among others" : "");
  }
}
