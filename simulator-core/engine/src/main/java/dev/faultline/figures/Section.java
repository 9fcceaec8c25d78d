package dev.faultline.figures;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Values that a family shows in a released format of its own. The outputs print what it has
 * formatted, and do not list its values again.
 *
 * @param values those of metrics with a {@link MetricAlias}
 * @param json members of a run's JSON object, made of maps, lists, texts, numbers and durations
 * @param details the family's own result, from which the rest is derived
 */
public record Section(
    Position position,
    List<MetricValue> values,
    List<Table> tables,
    List<Row> rows,
    SequencedMap<String, Object> json,
    List<Chart> charts,
    Optional<Object> details) {
  /** Where the summary and the JSON object have a section. */
  public enum Position {
    /** After the figures of the clients' operations. */
    OPERATIONS,
    /** After the load of the servers; not on the report page, nor in comparisons. */
    SERVERS,
    /** After those, and on the report page. */
    SYSTEM
  }

  /** A labelled row of a summary: items that share lines, or sentences that each begin one. */
  public record Row(String name, List<String> items, boolean hasSentences) {
    public Row {
      items = List.copyOf(items);
    }

    public static Row items(String name, List<String> items) {
      return new Row(name, items, false);
    }

    public static Row sentences(String name, List<String> sentences) {
      return new Row(name, sentences, true);
    }
  }

  /**
   * Panels that are drawn into one file.
   *
   * @param file the name without an extension
   */
  public record Chart(String file, String title, List<Panel> panels) {
    public Chart {
      panels = List.copyOf(panels);
    }
  }

  public Section {
    values = List.copyOf(values);
    tables = List.copyOf(tables);
    rows = List.copyOf(rows);
    json = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(json));
    charts = List.copyOf(charts);
  }

  public static Section of(List<MetricValue> values) {
    return new Section(
        Position.SYSTEM,
        values,
        List.of(),
        List.of(),
        new LinkedHashMap<>(),
        List.of(),
        Optional.empty());
  }

  public Section at(Position place) {
    return new Section(place, values, tables, rows, json, charts, details);
  }

  public Section withTables(List<Table> shown) {
    return new Section(position, values, shown, rows, json, charts, details);
  }

  public Section withRows(List<Row> shown) {
    return new Section(position, values, tables, shown, json, charts, details);
  }

  /** Returns a copy with one more JSON member. */
  public Section withJson(String name, Object value) {
    SequencedMap<String, Object> members = new LinkedHashMap<>(json);
    members.put(name, value);
    return new Section(position, values, tables, rows, members, charts, details);
  }

  /** Returns a copy with one more chart. */
  public Section withChart(Chart chart) {
    List<Chart> all = Stream.concat(charts.stream(), Stream.of(chart)).toList();
    return new Section(position, values, tables, rows, json, all, details);
  }

  public Section withDetails(Object result) {
    return new Section(position, values, tables, rows, json, charts, Optional.of(result));
  }
}
