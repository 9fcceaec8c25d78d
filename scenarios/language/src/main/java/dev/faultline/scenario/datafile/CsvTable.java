package dev.faultline.scenario.datafile;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A table read from CSV or a similar delimited format. The separator and the header row are
 * detected from the first rows.
 *
 * @param heading the header row; if there is none, a row without cells at line 0
 */
record CsvTable(
    DataFileText text,
    CsvDialect dialect,
    List<DataFileRow> titles,
    DataFileRow heading,
    List<DataFileRow> sample)
    implements DataFileTable {
  /** The separators to try, in order; the comma is last because numbers and text contain it. */
  private static final String SEPARATORS = "\t;|,";

  private static final int SAMPLE_ROWS = 200;
  private static final int MAX_TITLES = 20;
  private static final DataFileRow NO_HEADING = new DataFileRow(0, List.of(), 0);
  private static final Pattern NO_NAME = Pattern.compile("(?i)[^\\p{L}]*|#.*|n/?a|nan|null|none");

  private static final List<String> QUANTITIES =
      List.of("latency", "duration", "elapsed", "rtt", "time", "timestamp", "arrival");

  /** Tries each separator on the start of a text, and takes the one that fits most rows. */
  static CsvTable of(DataFileText text, String start) throws IOException {
    CsvTable best = split(text, CsvDialect.of(',', start), start);
    long bestScore = 0;
    for (int i = 0; i < SEPARATORS.length(); i++) {
      CsvTable table = split(text, CsvDialect.of(SEPARATORS.charAt(i), start), start);
      if (table.score() > bestScore) {
        best = table;
        bestScore = table.score();
      }
    }
    return best;
  }

  /**
   * Scores the separator by the number of sample rows that have the expected width. A header row
   * with several columns outweighs all sample rows.
   */
  private long score() {
    int width = sample.isEmpty() || heading.width() > 1 ? heading.width() : widthOfData();
    long even = sample.stream().filter(row -> width > 1 && row.width() == width).count();
    return heading.cells().size() > 1 ? SAMPLE_ROWS + even : even;
  }

  private int widthOfData() {
    return sample.stream()
        .filter(DataFileRow::hasValue)
        .findFirst()
        .map(DataFileRow::width)
        .orElse(0);
  }

  private static CsvTable split(DataFileText text, CsvDialect dialect, String start)
      throws IOException {
    List<DataFileRow> rows = firstRows(dialect, start);
    DataFileRow heading = heading(rows).or(() -> commentedHeading(rows)).orElse(NO_HEADING);
    return new CsvTable(
        text,
        dialect,
        rows.stream().filter(row -> row.line() < heading.line()).toList(),
        heading,
        rows.stream().filter(row -> row.line() > heading.line()).toList());
  }

  private static List<DataFileRow> firstRows(CsvDialect dialect, String start) throws IOException {
    List<DataFileRow> rows = new ArrayList<>();
    try {
      dialect.read(
          new StringReader(start), true, row -> rows.add(row) && rows.size() < SAMPLE_ROWS);
      return rows;
    } catch (IllegalArgumentException mismatchedQuotes) {
      // Either the separator is wrong, or reading the whole table will report it.
      return rows;
    }
  }

  /**
   * Finds the header row: the widest row of names above the data, the first one on a tie. In a
   * one-column table it takes the last such row, because a title looks like a header there.
   */
  private static Optional<DataFileRow> heading(List<DataFileRow> rows) {
    DataFileRow best = NO_HEADING;
    boolean belowValues = false;
    for (DataFileRow row :
        rows.stream().filter(row -> !isComment(row)).limit(MAX_TITLES).toList()) {
      int width = row.cells().size();
      if (DataFileRow.isValue(row.cell(0))) {
        break;
      }
      if (row.hasValue()) {
        belowValues = true;
      } else if (width > 1
          ? width > best.cells().size()
          : best.cells().size() <= 1
              && !belowValues
              && !namesQuantity(best, row)
              && !NO_NAME.matcher(row.cell(0)).matches()) {
        best = row;
      }
    }
    return Optional.of(best).filter(row -> row.line() > 0);
  }

  /**
   * Returns whether the header names a quantity such as "latency" and the next row does not. A next
   * row such as "timeout" is then bad data, not the header.
   */
  private static boolean namesQuantity(DataFileRow heading, DataFileRow next) {
    return isQuantity(heading.cell(0)) && !isQuantity(next.cell(0));
  }

  private static boolean isQuantity(String cell) {
    return DataFileTimeUnit.ofHeading(cell).isPresent()
        || DataFileTimeUnit.words(cell).stream().anyMatch(QUANTITIES::contains);
  }

  /**
   * Returns whether a row is a comment, or Excel's separator directive such as {@code sep=;}. A
   * first cell of just {@code #} is a column name, not a comment.
   */
  private static boolean isComment(DataFileRow row) {
    return (row.beginsWithHash() && !row.cell(0).equals("#")) || row.cell(0).startsWith("sep=");
  }

  /** Returns the last comment above the data, where NumPy and gnuplot put the header row. */
  private static Optional<DataFileRow> commentedHeading(List<DataFileRow> rows) {
    int data = (int) rows.stream().takeWhile(row -> isComment(row) && !row.hasValue()).count();
    if (data == 0 || data == rows.size()) {
      return Optional.empty();
    }
    DataFileRow comment = rows.get(data - 1);
    List<String> names = new ArrayList<>(comment.cells());
    names.set(0, comment.cell(0).substring(1).strip());
    return comment.beginsWithHash() && comment.width() == rows.get(data).width()
        ? Optional.of(new DataFileRow(comment.line(), names, comment.width()))
        : Optional.empty();
  }

  @Override
  public List<String> headings() {
    return heading.cells();
  }

  @Override
  public char separator() {
    return dialect.separator();
  }

  /** Skips repeated headings, which occur in concatenated files. */
  @Override
  public void read(Predicate<DataFileRow> visitor) throws IOException {
    try (Reader in = text.open()) {
      dialect.read(
          in,
          text.endsWithQuote(),
          row ->
              row.line() <= heading.line()
                  || row.cells().equals(heading.cells())
                  || visitor.test(rejoined(row)));
    }
  }

  /**
   * Rejoins a row of a one-column table that was split at a decimal comma. Spreadsheets do not
   * quote the comma in such a table.
   */
  private DataFileRow rejoined(DataFileRow row) {
    return headings().size() == 1 && separator() == ',' && row.cells().size() > 1
        ? new DataFileRow(row.line(), List.of(String.join(",", row.cells())), 1)
        : row;
  }
}
