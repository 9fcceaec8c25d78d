package dev.faultline.scenario.form;

import dev.faultline.network.Geography.RoundTrip;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Spelling;
import dev.faultline.scenario.tree.TextBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A square table of round trips, with the names of regions in its first row and its first column.
 * Plain numbers are milliseconds, unless the corner names a unit: {@code rtt (us)}.
 */
final class MatrixFile {
  /** The name of the matrix that comes with the program. */
  static final String BUILT_IN = "azure";

  private static final int MEBIBYTES = 1;
  private static final Pattern NO_ROW = Pattern.compile("[\\h\",;]*+(#.*|sep=.\"?)?");
  private static final Pattern NO_TIME = Pattern.compile("(?i)[-–—]?|n/?a|nan");
  private static final Pattern DECIMAL_MARK = Pattern.compile("(?<=[0-9])[.,](?=[0-9])");

  private final Value file;
  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final Map<String, Integer> columns = new LinkedHashMap<>();
  private final String unit;

  private record Row(int line, List<String> cells, long separators) {
    /** Empty cells at the end are not in the list. */
    String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }
  }

  /**
   * Reads the table.
   *
   * @param file its name
   */
  MatrixFile(Path folder, Value file) {
    this.file = file;
    List<Row> table =
        table(
            Forms.TEXT.read(file).equals(BUILT_IN)
                ? builtIn()
                : CsvFile.lines(folder, file, MEBIBYTES));
    if (table.isEmpty()) {
      throw file.error("expected a first line that names the regions, such as from,eu,us");
    }
    Row heading = table.getFirst();
    this.unit = CsvFile.unit(heading.cell(0)).orElse("ms");
    for (int i = 1; i < heading.cells().size(); i++) {
      if (columns.put(key(heading.cell(i)), i) != null) {
        throw error(heading, "there are two columns for '" + heading.cell(i) + "'");
      }
    }
    if (table.size() - 1 != columns.size()) {
      throw file.error(
          "expected a square matrix, got "
              + (table.size() - 1)
              + " by "
              + columns.size()
              + " (rows by columns, without the names)");
    }
    table.stream().skip(1).forEach(row -> add(row, heading));
  }

  private static List<String> builtIn() {
    try (InputStream in =
        Objects.requireNonNull(MatrixFile.class.getResourceAsStream(BUILT_IN + ".csv"))) {
      return TextBytes.decode(in.readAllBytes()).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where the heading has semicolons or tabs between its cells, a comma is a decimal point. */
  private List<Row> table(List<String> lines) {
    List<Row> table = new ArrayList<>();
    boolean decimalComma = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      boolean title = table.isEmpty() && CsvFile.cells(line).size() < 2;
      if (!title && !NO_ROW.matcher(line).matches()) {
        decimalComma |= table.isEmpty() && (line.contains(";") || line.strip().contains("\t"));
        String plain = decimalComma ? line.replace(',', '.') : line;
        table.add(
            new Row(
                i + 1,
                CsvFile.cells(plain),
                plain.chars().filter(c -> ",;\t".indexOf(c) >= 0).count()));
      }
    }
    if (decimalComma) {
      requireOneMark(table, lines);
    }
    return table;
  }

  /** Beside {@code 80,5}, {@code 1.230} is hardly a little more than one. */
  private void requireOneMark(List<Row> table, List<String> lines) {
    Set<String> marks = new HashSet<>();
    for (Row row : table) {
      DECIMAL_MARK
          .matcher(lines.get(row.line() - 1))
          .results()
          .forEach(mark -> marks.add(mark.group()));
      if (marks.size() > 1) {
        throw error(
            row,
            "expected numbers with points or with commas, got both; write thousands without a separator");
      }
    }
  }

  private void add(Row row, Row heading) {
    String name = row.cell(0);
    if (!columns.containsKey(key(name))) {
      throw error(
          row,
          "expected a region of the first line, got '"
              + name
              + "'"
              + Spelling.hint(name, heading.cells()));
    }
    if (row.cells().size() > heading.cells().size() || row.separators() < columns.size()) {
      throw error(
          row,
          "expected a square matrix, got "
              + (row.cells().size() - 1)
              + " round trips for "
              + columns.size()
              + " regions");
    }
    if (rows.put(key(name), row) != null) {
      throw error(row, "there are two rows for '" + name + "'");
    }
  }

  /** The round trips that it has between some regions. */
  List<RoundTrip> between(List<String> regions) {
    regions.forEach(this::requireKnown);
    List<RoundTrip> cells =
        regions.stream()
            .flatMap(from -> regions.stream().flatMap(to -> cell(from, to).stream()))
            .toList();
    cells.stream().filter(cell -> cell.time().isZero()).forEach(this::requireMeasuredReverse);
    return cells.stream().filter(cell -> cell.time().isPositive()).toList();
  }

  /** Published tables have a zero where nothing was measured; the other direction then holds. */
  private void requireMeasuredReverse(RoundTrip zero) {
    if (cell(zero.to(), zero.from()).filter(back -> back.time().isPositive()).isEmpty()) {
      throw error(
          Objects.requireNonNull(rows.get(key(zero.from()))),
          "expected a round trip between "
              + zero.from()
              + " and "
              + zero.to()
              + ", got 0, which means that it was not measured");
    }
  }

  private void requireKnown(String region) {
    if (!rows.containsKey(key(region))) {
      List<String> known = rows.values().stream().map(row -> spelled(row.cell(0))).toList();
      String hint = Spelling.hint(region, known);
      throw file.error(
          file.tree().description()
              + " has no region '"
              + region
              + "'"
              + (hint.isEmpty() ? "; expected " + Words.either(known) : hint));
    }
  }

  /** A zero on the diagonal only fills its place. */
  private Optional<RoundTrip> cell(String from, String to) {
    Row row = Objects.requireNonNull(rows.get(key(from)));
    String text = row.cell(Objects.requireNonNull(columns.get(key(to))));
    if (NO_TIME.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new RoundTrip(from, to, TimesFile.duration(text, unit)))
          .filter(cell -> !from.equals(to) || cell.time().isPositive());
    } catch (IllegalArgumentException e) {
      throw error(
          row,
          "expected a round trip to "
              + to
              + " such as 80 or 80.5ms, at most 24h, got '"
              + text
              + "'");
    }
  }

  /** As a scenario would have it: {@code west-europe} for {@code West Europe}. */
  private static String spelled(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[\\h_]+", "-");
  }

  private static String key(String name) {
    return spelled(name).replace("-", "");
  }

  private InputException error(Row row, String problem) {
    return file.error("line " + row.line() + ": " + problem);
  }
}
