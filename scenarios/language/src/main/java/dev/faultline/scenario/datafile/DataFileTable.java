package dev.faultline.scenario.datafile;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A data file as rows of cells. Rows are streamed; only the first ones are held in memory. */
public interface DataFileTable {
  /** Detects a text's format, or throws {@link IllegalArgumentException} if it is no table. */
  static DataFileTable of(DataFileText text) throws IOException {
    String start = text.start(1 << 16);
    if (Pattern.compile("\\s*(\\[\\s*)?\\{\\s*\"|\\s*<[?a-zA-Z!]").matcher(start).lookingAt()) {
      throw new IllegalArgumentException(
          "expected CSV or an access log, got JSON or XML; export it as CSV");
    }
    Optional<DataFileTable> log = AccessLogTable.of(text, start);
    return log.isPresent() ? log.get() : CsvTable.of(text, start);
  }

  /** Returns the column names; empty if the file has no header row. */
  List<String> headings();

  /** Returns the rows above the header row. */
  List<DataFileRow> titles();

  /** Returns the first rows below the header row. */
  List<DataFileRow> sample();

  char separator();

  /**
   * Streams the rows below the headings, comments included, until the visitor returns false.
   *
   * @throws IllegalArgumentException with the line, when the text or the visitor refuses a row
   */
  void read(Predicate<DataFileRow> visitor) throws IOException;
}
