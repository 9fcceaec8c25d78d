package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.List;

/** PostgreSQL names a result after its function or column, also where H2 does not. */
final class ColumnLabels {
  private ColumnLabels() {}

  /** Returns a label for each item of the select list, or none if it has a {@code *}. */
  static List<String> of(Tokens statement) {
    int start = statement.find(0, "returning");
    start = start < statement.size() ? start : statement.find(0, "select");
    start += statement.hasAt(start + 1, "distinct") ? 2 : 1;
    List<Tokens> items = statement.between(start, statement.find(start, "from")).items();
    return items.stream().anyMatch(item -> item.hasAt(item.size() - 1, "*"))
        ? List.of()
        : items.stream().map(ColumnLabels::label).toList();
  }

  /** Puts the labels in place of those that H2 has made up. */
  static List<Result.Column> apply(List<String> labels, List<Result.Column> columns) {
    List<Result.Column> labeled = new ArrayList<>(columns);
    for (int i = 0; labels.size() == columns.size() && i < labels.size(); i++) {
      if (columns.get(i).name().matches("\\?column\\?|cast")) {
        labeled.set(i, new Result.Column(labels.get(i), columns.get(i).type()));
      }
    }
    return labeled;
  }

  private static String label(Tokens item) {
    if (item.hasAt(0, "cast", "(") && item.closing(1) == item.size() - 1) {
      return label(item.between(2, item.find(2, "as")));
    }
    if (item.hasAt(1, ".")) {
      return label(item.from(2));
    }
    String next = item.get(item.hasAt(1, "(") ? item.closing(1) + 1 : 1);
    boolean isNamed = item.get(0).matches("[\\p{L}_\"].*") && next.matches("|::|filter|over");
    return isNamed ? item.get(0).replace("\"", "") : "?column?";
  }
}
