package dev.faultline.scenario.datafile;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvReader.CsvReaderBuilder;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A CSV dialect, which splits text into rows.
 *
 * @param padded whether spaces may surround quoted cells, which requires a slower parser
 */
record CsvDialect(char separator, boolean padded) {
  private static final Pattern LINE = Pattern.compile("line ([0-9]+)");

  /** Detects the dialect from the start of a text, given its separator. */
  static CsvDialect of(char separator, String start) {
    return new CsvDialect(
        separator, start.contains(separator + " \"") || start.contains("\" " + separator));
  }

  /**
   * Streams the rows that are not empty, until the visitor returns false.
   *
   * @param endsWithQuote whether the text ends with a quote; if it does not, a line break in the
   *     last cell means that a quote was never closed
   * @throws IllegalArgumentException with the line number, when quotes do not match
   */
  void read(Reader text, boolean endsWithQuote, Predicate<DataFileRow> visitor) throws IOException {
    CsvRecord last = null;
    try (CsvReader<CsvRecord> records =
        builder().commentStrategy(CommentStrategy.READ).ofCsvRecord(text)) {
      for (CsvRecord record : records) {
        DataFileRow row = DataFileRow.of(record.getStartingLineNumber(), fields(record));
        if (!row.cells().isEmpty() && !row.visit(visitor)) {
          return;
        }
        last = record;
      }
    } catch (CsvParseException e) {
      Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
      throw new IllegalArgumentException(
          (line.find() ? line.group() + ": " : "")
              + "expected a row of CSV, got quotes that do not match, or too many cells",
          e);
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (last != null && !endsWithQuote && last.getFields().getLast().lines().count() > 1) {
      throw new IllegalArgumentException(
          "line " + last.getStartingLineNumber() + ": a quote is opened and never closed");
    }
  }

  /**
   * Returns the cells of a CSV record. A line that begins with # is parsed separately, so that its
   * quotes cannot affect other lines.
   */
  private List<String> fields(CsvRecord record) {
    if (!record.isComment()) {
      return record.getFields();
    }
    String line = "#" + record.getField(0);
    try {
      return builder().ofSingleCsvRecord(line).getFields();
    } catch (CsvParseException prose) {
      return List.of(line);
    }
  }

  private CsvReaderBuilder builder() {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .trimWhitespacesAroundQuotes(padded)
        .allowExtraFields(true)
        .allowMissingFields(true);
  }
}
