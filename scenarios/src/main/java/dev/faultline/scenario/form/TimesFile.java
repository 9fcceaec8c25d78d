package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.TextBytes;
import dev.faultline.values.Durations;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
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
  private static final Pattern UNIT = Pattern.compile("(?<!\\p{L})(ns|us|µs|ms|s)[)\\]]?$");
  private static final Pattern CELL =
      Pattern.compile("\\G((?:\"[^\"]*+\"|[^,;\\t])*+)(?:[,;\\t]|$)");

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
    List<String> lines = lines(file);
    Layout layout = null;
    for (int i = 0; i < lines.size(); i++) {
      List<String> cells = cells(lines.get(i));
      if (cells.isEmpty() || cells.getFirst().startsWith("#")) {
        continue;
      }
      try {
        if (layout == null && HEADING.matcher(lines.get(i)).lookingAt()) {
          layout = layout(cells);
        } else {
          layout = layout == null ? new Layout(0, 1, "") : layout;
          each.accept(cell(cells, layout), layout.unit());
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
        Matcher unit = UNIT.matcher(heading);
        return new Layout(column, headings.size(), unit.find() ? unit.group(1) : "");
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

  /** Without quotes, and without the empty ones that spreadsheets add at the end. */
  private static List<String> cells(String line) {
    List<String> cells = new ArrayList<>();
    for (Matcher cell = CELL.matcher(line.strip()); cell.find(); ) {
      cells.add(cell.group(1).replace("\"", "").strip());
    }
    while (!cells.isEmpty() && cells.getLast().isEmpty()) {
      cells.removeLast();
    }
    return cells;
  }

  private List<String> lines(Value file) {
    String name = Forms.TEXT.read(file);
    try {
      Path path = folder.resolve(name);
      if (!Files.isRegularFile(path)) {
        throw file.error("there is no file '" + name + "' beside the scenario");
      }
      if (Files.size(path) > (long) mebibytes << 20) {
        throw file.error("'" + name + "' is larger than " + mebibytes + " MiB");
      }
      return TextBytes.decode(Files.readAllBytes(path)).lines().toList();
    } catch (CharacterCodingException | InvalidPathException e) {
      throw file.error("'" + name + "' is not a text file");
    } catch (IOException e) {
      throw file.error("'" + name + "' cannot be read: " + e.getMessage());
    }
  }
}
