package dev.faultline.figures;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formatted figures, with a row for each subject.
 *
 * @param heading the heading of the column of names
 * @param note a line below the table, such as which rows were left out
 */
public record FormattedMetricTable(
    String heading, List<String> columns, List<Row> rows, Optional<String> note) {
  /** The cell of a figure that was not measured. */
  public static final String NONE = "-";

  /** A subject, with a cell for each column. */
  public record Row(String name, List<String> cells) {
    public Row {
      cells = List.copyOf(cells);
    }
  }

  public FormattedMetricTable {
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
  }

  /** Returns a table for each kind of subject among these values. */
  public static List<FormattedMetricTable> bySubject(List<MetricValue> values) {
    return grouped(
            values.stream().filter(value -> !value.metric().subject().isSystem()).toList(),
            metric -> metric.subject().kind())
        .entrySet()
        .stream()
        .map(kind -> of(kind.getKey(), kind.getValue()))
        .toList();
  }

  private static FormattedMetricTable of(String kind, List<MetricValue> values) {
    Map<String, List<MetricValue>> columns = grouped(values, Metric::key);
    List<Row> rows = new ArrayList<>();
    grouped(values, metric -> metric.subject().toString())
        .forEach((subject, own) -> {
          Map<String, List<MetricValue>> cells = grouped(own, Metric::key);
          rows.add(
              new Row(
                  subject,
                  columns.keySet().stream()
                      .map(each ->
                          cells.containsKey(each) ? cells.get(each).getFirst().text() : NONE)
                      .toList()));
        });
    List<String> headings =
        columns.values().stream().map(column -> column.getFirst().metric().description()).toList();
    return new FormattedMetricTable(kind, headings, rows, Optional.empty());
  }

  private static Map<String, List<MetricValue>> grouped(
      List<MetricValue> values, Function<Metric, String> key) {
    return values.stream()
        .collect(
            Collectors.groupingBy(
                value -> key.apply(value.metric()), LinkedHashMap::new, Collectors.toList()));
  }
}
