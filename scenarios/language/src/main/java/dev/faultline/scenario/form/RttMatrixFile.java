package dev.faultline.scenario.form;

import dev.faultline.network.Geography.RoundTrip;
import dev.faultline.scenario.datafile.DataFileRow;
import dev.faultline.scenario.datafile.DataFileTable;
import dev.faultline.scenario.datafile.DataFileText;
import dev.faultline.scenario.datafile.DataFileTimeUnit;
import dev.faultline.scenario.datafile.NumberParser;
import dev.faultline.scenario.datafile.NumberParser.Amount;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table of round-trip times, with region names in its first row and first column. Plain numbers
 * are milliseconds, unless the top-left cell or a title names a unit: {@code rtt (us)}.
 */
final class RttMatrixFile {
  static final String BUILT_IN = "azure";

  private static final int MEBIBYTES = 1;
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final Pattern BLANK = Pattern.compile("[-–—]?");
  private static final Pattern NOT_MEASURED = Pattern.compile("(?i)#?n/?a|nan|null");

  private final DataFileOptions options;
  private final DataFileText text;
  private final DataFileTable table;
  private final int emptyColumns;
  private final List<String> headings;
  private final NumberParser numbers;
  private final Optional<DataFileTimeUnit> statedUnit;
  private final Map<String, DataFileRow> rows = new LinkedHashMap<>();
  private final Map<String, Integer> columns = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean plainNumbers;
  private boolean warnedOfReverse;

  private RttMatrixFile(DataFileOptions options, DataFileText.Source source) throws IOException {
    this.options = options;
    this.text = new DataFileText(source, MEBIBYTES);
    this.table = DataFileTable.of(text);
    this.emptyColumns = emptyColumns(table);
    this.headings = table.headings().stream().skip(emptyColumns).toList();
    if (headings.size() < 2) {
      throw new IllegalArgumentException(
          "expected a first line that names the regions, such as from,eu,us");
    }
    this.numbers = new NumberParser(options.decimal(), table.separator());
    this.statedUnit = statedUnit(options, headings.getFirst(), table.titles());
    for (int i = 1; i < headings.size(); i++) {
      if (!headings.get(i).isEmpty() && columns.put(key(headings.get(i)), i) != null) {
        throw new IllegalArgumentException("there are two columns for '" + headings.get(i) + "'");
      }
    }
    table.read(this::add);
  }

  static List<RoundTrip> read(DataFileOptions options, List<String> regions) {
    if (!options.name().equals(BUILT_IN)) {
      return options.read(
          MEBIBYTES,
          file -> {
            RttMatrixFile matrix = new RttMatrixFile(options, () -> Files.newInputStream(file));
            regions.forEach(matrix.text::requireComparable);
            List<RoundTrip> cells = matrix.between(regions);
            matrix.report(cells);
            return cells;
          });
    }
    try {
      RttMatrixFile matrix =
          new RttMatrixFile(
              options,
              () ->
                  Objects.requireNonNull(
                      RttMatrixFile.class.getResourceAsStream(BUILT_IN + ".csv")));
      return options.file().checked(() -> matrix.between(regions));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Counts the empty columns to the left of the table. */
  private static int emptyColumns(DataFileTable table) {
    return table.sample().stream()
        .filter(row -> !row.beginsWithHash())
        .mapToInt(row -> (int) row.cells().stream().takeWhile(String::isEmpty).count())
        .min()
        .orElse(0);
  }

  private static Optional<DataFileTimeUnit> statedUnit(
      DataFileOptions options, String corner, List<DataFileRow> titles) {
    return options
        .unit()
        .or(() -> DataFileTimeUnit.ofHeading(corner).filter(unit -> unit != DataFileTimeUnit.M))
        .or(() ->
            titles.stream()
                .filter(title -> !title.beginsWithHash())
                .flatMap(title ->
                    DataFileTimeUnit.ofMatrixTitle(String.join(" ", title.cells())).stream())
                .findFirst());
  }

  private boolean add(DataFileRow written) {
    if (written.beginsWithHash()) {
      return true;
    }
    DataFileRow row =
        new DataFileRow(
            written.line(),
            written.cells().stream().skip(emptyColumns).toList(),
            written.width() - emptyColumns);
    if (row.cells().size() < 2 && !columns.containsKey(key(row.cell(0)))) {
      return true;
    }
    int width = headings.size();
    // A missing cell would shift those after it to other regions.
    if (row.cells().size() > width || (row.width() < width && row.hasValue())) {
      throw new IllegalArgumentException(
          "expected a cell for each of "
              + (width - 1)
              + " regions, got "
              + (Math.max(row.cells().size(), Math.min(row.width(), width)) - 1));
    }
    if (rows.put(key(row.cell(0)), row) != null) {
      throw new IllegalArgumentException("there are two rows for '" + row.cell(0) + "'");
    }
    row.cells().stream().skip(1).forEach(numbers::scan);
    return true;
  }

  private List<RoundTrip> between(List<String> regions) {
    regions.forEach(this::requireKnown);
    warnOfMisspelling(regions, "row", rows.keySet(), columns.keySet());
    warnOfMisspelling(regions, "column", columns.keySet(), rows.keySet());
    List<RoundTrip> cells = new ArrayList<>();
    for (String from : regions) {
      for (String to : regions) {
        Optional<Duration> time = time(from, to);
        time.ifPresent(measured -> cells.add(new RoundTrip(from, to, measured)));
        if (time.isEmpty() && !from.equals(to) && !BLANK.matcher(cell(from, to)).matches()) {
          useReverse(from, to);
        }
      }
    }
    return cells;
  }

  /** Warns of a region without a row or column, if the cause may be a misspelled name. */
  private void warnOfMisspelling(
      List<String> regions, String side, Set<String> here, Set<String> opposite) {
    List<String> used = regions.stream().map(RttMatrixFile::key).toList();
    if (here.stream().allMatch(name -> opposite.contains(name) || used.contains(name))) {
      return;
    }
    for (String region : regions) {
      if (!here.contains(key(region))) {
        warnings.add(
            "there is no "
                + side
                + " for "
                + region
                + ", so the round trips of the opposite direction are used");
      }
    }
  }

  /**
   * Warns that an unmeasured round-trip time is taken from the opposite direction, or throws if
   * that is missing too. Published tables have a zero or N/A where nothing was measured.
   */
  private void useReverse(String from, String to) {
    String pair = "between " + from + " and " + to;
    if (time(to, from).isEmpty()) {
      throw row(from)
          .error(
              "expected a round trip "
                  + pair
                  + ", got "
                  + cell(from, to)
                  + ", which means that it was not measured");
    }
    if (!warnedOfReverse) {
      warnedOfReverse = true;
      warnings.add(
          "line "
              + row(from).line()
              + " has "
              + cell(from, to)
              + " "
              + pair
              + "; where a round trip was not measured, that of the other direction is used");
    }
  }

  private void requireKnown(String region) {
    if (!rows.containsKey(key(region)) && !columns.containsKey(key(region))) {
      List<String> known =
          Stream.concat(headings.stream().skip(1), rows.values().stream().map(row -> row.cell(0)))
              .map(RttMatrixFile::scenarioName)
              .distinct()
              .toList();
      String hint = SpellingSuggester.hint(region, known);
      throw new IllegalArgumentException(
          "'"
              + options.name()
              + "' has no region '"
              + region
              + "'"
              + (hint.isEmpty() ? "; expected " + WordListFormatter.either(known) : hint));
    }
  }

  private DataFileRow row(String region) {
    return Objects.requireNonNull(rows.get(key(region)));
  }

  private String cell(String from, String to) {
    DataFileRow row = rows.get(key(from));
    Integer column = columns.get(key(to));
    return row == null || column == null ? "" : row.cell(column);
  }

  /** Returns the round-trip time; empty if it was not measured. */
  private Optional<Duration> time(String from, String to) {
    String cell = cell(from, to);
    if (BLANK.matcher(cell).matches() || NOT_MEASURED.matcher(cell).matches()) {
      return Optional.empty();
    }
    Optional<Duration> time;
    try {
      time = numbers.read(cell).map(this::duration).filter(read -> read.compareTo(LONGEST) <= 0);
    } catch (IllegalArgumentException e) {
      throw row(from).error(String.valueOf(e.getMessage()));
    }
    if (time.isEmpty()) {
      throw row(from)
          .error(
              "expected a round trip to "
                  + to
                  + " such as 80 or 80.5ms, at most 24h, got '"
                  + cell
                  + "'");
    }
    return time.filter(Duration::isPositive);
  }

  private Duration duration(Amount amount) {
    plainNumbers |= amount.unit().isEmpty();
    return Duration.ofNanos(
        amount.unit().or(() -> statedUnit).orElse(DataFileTimeUnit.MS).toNanos(amount.number()));
  }

  private void report(List<RoundTrip> cells) {
    String note =
        NumberFormats.count(cells.size(), "round trip")
            + " from "
            + options.name()
            + (plainNumbers
                ? ": in " + statedUnit.orElse(DataFileTimeUnit.MS)
                : ": with units of their own")
            + (plainNumbers && statedUnit.isEmpty() ? " (the default)" : "")
            + (numbers.hasDecimalCommas() ? ", decimal commas" : "");
    List<String> remarks = new ArrayList<>();
    List<String> brackets = DataFileTimeUnit.brackets(headings.getFirst());
    if (plainNumbers && statedUnit.isEmpty() && !brackets.isEmpty()) {
      remarks.add(
          "'"
              + brackets.getLast()
              + "' in the top left cell is not a known unit, so numbers are read as ms; to choose, write { file: "
              + options.name()
              + ", unit: ms }");
    }
    if (!plainNumbers && options.unit().isPresent()) {
      remarks.add("'unit' has no effect, because the table has no numbers without a unit");
    }
    numbers.ambiguity().ifPresent(remarks::add);
    remarks.addAll(warnings);
    options.report(note, remarks);
  }

  /** Converts a region name to scenario style: {@code West Europe} to {@code west-europe}. */
  private static String scenarioName(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[\\h_]+", "-");
  }

  private static String key(String name) {
    return scenarioName(name).replace("-", "");
  }
}
