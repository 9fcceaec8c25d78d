package dev.faultline.scenario.datafile;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A row of a {@link DataFileTable}.
 *
 * @param line the one-based line where the row begins
 * @param cells the unquoted, trimmed cells, without empty ones at the end
 * @param width the number of cells in the file, including empty ones
 */
public record DataFileRow(long line, List<String> cells, int width) {
  /** Matches a spreadsheet's error value in any language: #N/A, #DIV/0!, #WERT!. */
  private static final Pattern ERROR =
      Pattern.compile("#(N/[ADB]|NV|[¡¿]?\\p{Lu}[\\p{Lu}/0_]*+[!?])");

  /** Matches the start of a number or a date, but not an ordinal such as {@code 2nd-site}. */
  private static final Pattern VALUE =
      Pattern.compile("(?![0-9]+(st|nd|rd|th)(\\P{L}|$))[+-]?[.,]?[0-9]");

  private static final Pattern ID = Pattern.compile("#[0-9]+");

  static DataFileRow of(long line, List<String> fields) {
    String[] cells = new String[fields.size()];
    int used = 0;
    for (int i = 0; i < cells.length; i++) {
      cells[i] = fields.get(i).replace('\u00A0', ' ').replace('\u202F', ' ').strip();
      used = cells[i].isEmpty() ? used : i + 1;
    }
    return new DataFileRow(line, List.of(cells).subList(0, used), cells.length);
  }

  /** Returns whether a cell begins like a number or a date. */
  static boolean isValue(String cell) {
    return VALUE.matcher(cell).lookingAt();
  }

  /** Returns the cell in a zero-based column; an empty string beyond the last one. */
  public String cell(int column) {
    return column < cells.size() ? cells.get(column) : "";
  }

  public boolean hasValue() {
    return cells.stream().anyMatch(DataFileRow::isValue);
  }

  /** Returns whether the row begins with a {@code #} that is not a spreadsheet's error value. */
  public boolean beginsWithHash() {
    return cell(0).startsWith("#") && !ERROR.matcher(cell(0)).matches();
  }

  /**
   * Returns whether this row is a comment, which begins with {@code #}. A first cell such as {@code
   * #17} is an id instead, if the given column holds data.
   */
  public boolean isComment(int column) {
    return beginsWithHash()
        && (!ID.matcher(cell(0)).matches()
            || !(isValue(cell(column)) || ERROR.matcher(cell(column)).matches()));
  }

  /** Passes this row to a visitor, and adds the line number to any error that it throws. */
  boolean visit(Predicate<DataFileRow> visitor) {
    try {
      return visitor.test(this);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("line " + line + ": " + e.getMessage(), e);
    }
  }

  public IllegalArgumentException error(String problem) {
    return new IllegalArgumentException("line " + line + ": " + problem);
  }
}
