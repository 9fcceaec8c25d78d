package dev.faultline.scenario.form;

import dev.faultline.values.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * A file beside a scenario with a time on each line. The first line may be a heading, which can
 * name the unit of plain numbers below it: {@code time (ms)}.
 *
 * @param folder where it is looked up
 * @param mebibytes how large it may be
 * @param topics of several columns, the first is meant that has one of these in its heading
 */
record TimesFile(Path folder, int mebibytes, List<String> topics) {
  private static final Pattern HEADING = Pattern.compile("[\\h\",;@_]*+\\p{L}");

  /** What a heading says: which of how many columns has the times, and their unit, if any. */
  private record Layout(int column, int columns, String unit) {}

  /**
   * Reads it.
   *
   * @param file its name
   * @param each gets a time as it is written and the unit of its heading; may throw an {@link
   *     IllegalArgumentException}
   */
  void read(Value file, BiConsumer<String, String> each) {
    List<String> lines = CsvFile.lines(folder, file, mebibytes);
    Layout layout = null;
    RowShape shape = new RowShape(List.of());
    for (int i = 0; i < lines.size(); i++) {
      List<String> cells = CsvFile.cells(lines.get(i).strip());
      if (cells.isEmpty() || cells.getFirst().startsWith("#")) {
        continue;
      }
      try {
        if (layout == null && HEADING.matcher(lines.get(i)).lookingAt()) {
          layout = layout(cells);
          shape = new RowShape(cells);
        } else {
          layout = layout == null ? new Layout(0, 1, "") : layout;
          String time = cell(cells, layout);
          shape.requireOneRequest(cells);
          each.accept(time, layout.unit());
        }
      } catch (IllegalArgumentException e) {
        throw file.error("line " + (i + 1) + ": " + e.getMessage());
      }
    }
  }

  /** A duration with a unit of its own, or with that of its heading. */
  static Duration duration(String text, String unit) {
    return Durations.parse(Character.isDigit(text.charAt(text.length() - 1)) ? text + unit : text);
  }

  private Layout layout(List<String> headings) {
    for (int column = 0; column < headings.size(); column++) {
      String heading = headings.get(column).toLowerCase(Locale.ROOT);
      if (headings.size() == 1 || topics.stream().anyMatch(heading::contains)) {

        return new Layout(column, headings.size(), CsvFile.unit(heading).orElse(""));
      }
    }
    throw new IllegalArgumentException(
        "expected one column, or a heading with " + Words.either(topics) + " in it");
  }

  /** A cell too many may be the half of a number with a comma, so it is not passed over. */
  private static String cell(List<String> cells, Layout layout) {
    if (cells.size() > layout.columns()) {
      throw new IllegalArgumentException(
          "expected a heading for each of "
              + cells.size()
              + " columns in the first line, and no commas in numbers");
    }
    if (cells.size() <= layout.column() || cells.get(layout.column()).isEmpty()) {
      throw new IllegalArgumentException(
          "expected a time in column " + (layout.column() + 1) + ", got nothing");
    }
    return cells.get(layout.column());
  }
}
