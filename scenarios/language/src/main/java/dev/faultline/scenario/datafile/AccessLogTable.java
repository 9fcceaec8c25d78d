package dev.faultline.scenario.datafile;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an access log as a table: the Common Log Format, or any format with space-separated fields,
 * a time in brackets and a quoted request.
 *
 * <p>Column names are inferred from the first line: {@code time}, {@code request}, {@code status},
 * the key of a field such as {@code rt=0.005}, or else the field's number. {@code method} and
 * {@code path} are split from the request.
 *
 * @param timeField the zero-based index of the time in the first line
 */
public record AccessLogTable(DataFileText text, List<String> headings, int timeField)
    implements DataFileTable {
  private static final Pattern FIELD =
      Pattern.compile("\\[[^\\]]*+\\](?= |$)|(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|[^ ])++");
  private static final Pattern TIME =
      Pattern.compile(
          "\\[([0-9]{2}/[A-Za-z]{3}/[0-9]{4}:|[0-9]{4}-[0-9]{2}-[0-9]{2}[T ])[0-9].*\\]");
  private static final Pattern KEY = Pattern.compile("([A-Za-z_]+)=");

  /** Returns the log if the text begins like an access log. */
  static Optional<DataFileTable> of(DataFileText text, String start) {
    List<String> fields =
        fields(start.lines().filter(AccessLogTable::isEntry).findFirst().orElse(""));
    int time = timeField(fields);
    if (time < 0) {
      return Optional.empty();
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      Matcher key = KEY.matcher(fields.get(i));
      if (i == time) {
        names.add("time");
      } else if (i > time && fields.get(i).startsWith("\"") && !names.contains("request")) {
        names.add("request");
      } else if (i > 0 && names.getLast().equals("request")) {
        names.add("status");
      } else {
        names.add(key.lookingAt() ? key.group(1) : Integer.toString(i + 1));
      }
    }
    names.addAll(List.of("method", "path"));
    return Optional.of(new AccessLogTable(text, List.copyOf(names), time));
  }

  private static boolean isEntry(String line) {
    return !line.isBlank() && !line.startsWith("#");
  }

  private static List<String> fields(String line) {
    List<String> fields = new ArrayList<>();
    for (Matcher field = FIELD.matcher(line); field.find(); ) {
      fields.add(field.group());
    }
    return fields;
  }

  private static int timeField(List<String> fields) {
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).startsWith("[") && TIME.matcher(fields.get(i)).matches()) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public List<DataFileRow> titles() {
    return List.of();
  }

  @Override
  public List<DataFileRow> sample() {
    return List.of();
  }

  @Override
  public char separator() {
    return ' ';
  }

  @Override
  public void read(Predicate<DataFileRow> visitor) throws IOException {
    try (BufferedReader in = text.open()) {
      long number = 1;
      for (String line = in.readLine(); line != null; line = in.readLine(), number++) {
        if (isEntry(line) && !row(number, line).visit(visitor)) {
          return;
        }
      }
    }
  }

  /**
   * Parses one log line into a row. Fields are matched to columns relative to the timestamp,
   * because a user name before it may contain spaces.
   */
  private DataFileRow row(long number, String line) {
    List<String> fields = fields(line);
    int time = timeField(fields);
    if (time < 0) {
      throw new IllegalArgumentException(
          "line " + number + ": expected an entry of an access log with a time in brackets");
    }
    List<String> cells = new ArrayList<>();
    for (int column = 0; column < headings.size() - 2; column++) {
      int field = column + time - timeField;
      cells.add(field >= 0 && field < fields.size() ? bare(fields.get(field), column) : "");
    }
    int request = headings.indexOf("request");
    String[] parts = (request < 0 ? "" : cells.get(request)).split(" ", 3);
    cells.add(parts[0]);
    cells.add(parts.length > 1 ? parts[1] : "");
    return DataFileRow.of(number, cells);
  }

  private String bare(String field, int column) {
    String name = headings.get(column);
    boolean keyed = field.startsWith(name) && field.startsWith("=", name.length());
    String value = keyed ? field.substring(name.length() + 1) : field;
    boolean enclosed = column == timeField || (value.startsWith("\"") && value.endsWith("\""));
    return enclosed && value.length() > 1 ? value.substring(1, value.length() - 1) : value;
  }
}
