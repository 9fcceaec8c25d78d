package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.AccessLogTable;
import dev.faultline.scenario.datafile.DataFileRow;
import dev.faultline.scenario.datafile.DataFileTable;
import dev.faultline.scenario.datafile.DataFileTimeUnit;
import dev.faultline.scenario.datafile.RowFilter;
import dev.faultline.scenario.datafile.TimeColumnKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The column and rows of a table that hold the times. They are chosen by the scenario's options,
 * else by the known format of the exporting tool, else by the headings.
 *
 * @param dateColumn the column with the date, if {@code column} has only the time of day
 * @param unit the unit of numbers that have none
 * @param failed the rows that are left out although the filter accepts them
 * @param alternatives other columns whose headings also match
 */
record ColumnSelection(
    TableColumns columns,
    int column,
    OptionalInt dateColumn,
    Optional<DataFileTimeUnit> unit,
    RowFilter filter,
    FailedRequests failed,
    Optional<String> tool,
    List<Integer> alternatives) {

  /** Selects the column, unit and rows, or throws {@link IllegalArgumentException}. */
  static ColumnSelection of(DataFileTable table, DataFileOptions options, TimeColumnKind kind) {
    TableColumns columns = TableColumns.of(table);
    Optional<LoadTestCsvFormat> export = LoadTestCsvFormat.of(columns, kind);
    List<Integer> candidates =
        options
            .column()
            .map(columns::named)
            .or(() -> export.map(known -> columns.find(known.column()).orElseThrow()))
            .map(List::of)
            .orElseGet(() -> byHeading(columns, kind));
    int column = candidates.getFirst();
    OptionalInt date = dateColumn(table, columns, column);
    Optional<DataFileTimeUnit> unit =
        options
            .unit()
            .or(() ->
                columns.headings().stream()
                    .skip(column)
                    .findFirst()
                    .flatMap(heading -> unitOf(heading, table)))
            .or(() -> export.flatMap(LoadTestCsvFormat::unit));
    RowFilter filter = filter(table, columns, options, export.flatMap(LoadTestCsvFormat::metric));
    List<String> outcomes =
        table instanceof AccessLogTable && kind == TimeColumnKind.DURATIONS
            ? List.of("status")
            : export.map(LoadTestCsvFormat::outcomes).orElse(List.of());
    return new ColumnSelection(
        columns,
        column,
        date,
        unit,
        filter,
        FailedRequests.in(columns, outcomes, filter),
        table instanceof AccessLogTable
            ? Optional.of("access log")
            : export.map(LoadTestCsvFormat::tool),
        candidates.stream().skip(1).filter(other -> other != date.orElse(-1)).toList());
  }

  /**
   * Returns the unit that a heading names. In an access log, nginx's {@code msec} is no unit: it
   * holds seconds.
   */
  private static Optional<DataFileTimeUnit> unitOf(String heading, DataFileTable table) {
    return table instanceof AccessLogTable && heading.equals("msec")
        ? Optional.empty()
        : DataFileTimeUnit.ofHeading(heading);
  }

  private static List<Integer> byHeading(TableColumns columns, TimeColumnKind kind) {
    List<Integer> candidates =
        columns.count() == 1 ? List.of(0) : kind.candidates(columns.headings());
    if (candidates.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot tell which column to read: no heading is recognised as one of "
              + kind.plural()
              + " (typical words are "
              + kind.examples()
              + "); add the key 'column' beside 'file', with "
              + columns.all());
    }
    return candidates;
  }

  private static OptionalInt dateColumn(DataFileTable table, TableColumns columns, int column) {
    boolean timeOfDay =
        table.sample().stream().anyMatch(row -> row.cell(column).matches("[0-9]{1,2}:.*"));
    return timeOfDay ? columns.find("date") : OptionalInt.empty();
  }

  private static RowFilter filter(
      DataFileTable table, TableColumns columns, DataFileOptions options, Optional<String> metric) {
    RowFilter filter = new RowFilter();
    options
        .where()
        .forEach((name, wanted) -> {
          int column = columns.named(name);
          filter.require(column, columns.name(column), wanted);
        });
    if (metric.isPresent()) {
      int column = columns.find(LoadTestCsvFormat.METRIC).orElseThrow();
      // An export that was already cut down to one metric is taken as it is.
      boolean several = table.sample().stream().map(row -> row.cell(column)).distinct().count() > 1;
      if (several && !filter.looksAt(column)) {
        filter.require(column, columns.name(column), List.of(metric.get()));
      }
    }
    return filter;
  }

  /** Returns the unparsed time of a row. */
  String cell(DataFileRow row) {
    return dateColumn.isPresent()
        ? row.cell(dateColumn.getAsInt()) + " " + row.cell(column)
        : row.cell(column);
  }

  String columnName() {
    return dateColumn.isPresent()
        ? "columns " + columns.name(dateColumn.getAsInt()) + " and " + columns.name(column)
        : "column " + columns.name(column);
  }
}
