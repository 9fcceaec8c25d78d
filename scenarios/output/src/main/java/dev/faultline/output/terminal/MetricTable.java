package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table with one row per item: its name on the left, then right-aligned figures. */
public final class MetricTable<T> {
  /** The cell of a figure that was not measured. */
  public static final String NONE = "-";

  public static final String GAP = "  ";

  private static final int ROOM_FOR_NAMES = 56;

  /** Leaves room for a fault's time, its kind and a node. */
  private static final int READABLE_NAME = Rows.NAME + 14;

  private final List<T> items;

  /** The columns, each starting with its heading and padded to equal width. */
  private final List<List<String>> columns = new ArrayList<>();

  public MetricTable(List<T> items) {
    this.items = items;
  }

  /** Returns a heading for each run. Names that do not fit are numbered, and listed in the rows. */
  static List<String> headings(List<Side> sides, Rows rows) {
    if (namesFit(sides)) {
      return sides.stream().map(Side::name).toList();
    }
    List<String> headings = new ArrayList<>();
    for (Side side : sides) {
      headings.add("run " + (headings.size() + 1));
      rows.whole(headings.getLast(), side.name());
    }
    return headings;
  }

  static boolean namesFit(List<Side> sides) {
    return sides.stream().mapToInt(side -> side.name().length() + 2).sum() <= ROOM_FOR_NAMES;
  }

  /** Adds a column, unless it is empty for every item. */
  public MetricTable<T> column(String heading, Function<T, String> cell) {
    if (!items.stream().map(cell).allMatch(NONE::equals)) {
      List<String> cells = Stream.concat(Stream.of(heading), items.stream().map(cell)).toList();
      int width = widthOf(cells);
      columns.add(
          cells.stream().map(text -> GAP + " ".repeat(width - text.length()) + text).toList());
    }
    return this;
  }

  /**
   * Adds the table to the rows. Names are truncated to fit, unless two would then read alike. A
   * name that would become unreadable gets a line of its own.
   */
  public void write(Rows rows, TerminalStyle ink, String heading, Function<T, String> name) {
    List<String> names =
        Stream.concat(Stream.of(heading), items.stream().map(name).map(ink::legible)).toList();
    int room = Math.max(heading.length(), Rows.WIDTH - GAP.length() - figures(0).length());
    String ellipsis = ink.legible("…");
    boolean staysDistinct =
        names.stream().map(each -> fitted(each, room, ellipsis)).distinct().count()
            == names.stream().distinct().count();
    boolean isNarrow = staysDistinct && room < READABLE_NAME;
    int width = staysDistinct ? Math.min(widthOf(names), room) : widthOf(names);
    for (int row = 0; row < names.size(); row++) {
      String label = names.get(row);
      if (isNarrow && label.length() > width) {
        rows.line(GAP.length(), fitted(label, Rows.WIDTH - GAP.length(), ellipsis).stripTrailing());
        label = "";
      }
      String line = fitted(label, width, ellipsis) + figures(row);
      rows.line(GAP.length(), row == 0 ? ink.faint(line) : line);
    }
  }

  private String figures(int row) {
    return columns.stream().map(column -> column.get(row)).collect(Collectors.joining());
  }

  private static String fitted(String text, int width, String ellipsis) {
    return text.length() > width
        ? text.substring(0, width - ellipsis.length()) + ellipsis
        : text + " ".repeat(width - text.length());
  }

  private static int widthOf(List<String> cells) {
    return cells.stream().mapToInt(String::length).max().orElseThrow();
  }
}
