package dev.faultline.figures;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Values that a family shows in a released format of its own. The outputs print what it has
 * formatted, and do not list its values again.
 *
 * @param values those of metrics with a {@link MetricAlias}
 * @param json members of a run's JSON object, made of maps, lists, texts, numbers and durations
 * @param charts builds them on demand, because gates and sweeps read only the values. Sections are
 *     compared, so it must be a record
 * @param details the family's own result, from which the rest is derived
 */
public record MetricReportSection(
    Position position,
    List<MetricValue> values,
    List<FormattedMetricTable> tables,
    List<Row> rows,
    SequencedMap<String, Object> json,
    Supplier<List<Chart>> charts,
    Map<Term, String> terms,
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

  /** A word of the general outputs that a system may replace, if the usual one would mislead. */
  public enum Term {
    /** What the operations are that a fault kept from succeeding. */
    LOST_OPERATIONS("lost"),
    /** What a node in the lane of leaders does, before the number of its term. */
    LEADERSHIP("leads term");

    final String usual;

    Term(String usual) {
      this.usual = usual;
    }
  }

  /**
   * Panels that are drawn into one file.
   *
   * @param file the name without an extension
   * @param finding follows the scenario's name in the title
   * @param until where the time axis ends
   * @param isOfComparison whether only comparisons draw it, below bars of the listed values; the
   *     other charts are drawn for a run, and on its page
   */
  public record Chart(
      String file, String finding, List<Panel> panels, long until, boolean isOfComparison) {
    public Chart {
      panels = List.copyOf(panels);
    }

    public static Chart ofRun(String file, String finding, List<Panel> panels, long until) {
      return new Chart(file, finding, panels, until, false);
    }

    public static Chart ofComparison(String file, List<Panel> panels, long until) {
      return new Chart(file, "", panels, until, true);
    }
  }

  public MetricReportSection {
    values = List.copyOf(values);
    tables = List.copyOf(tables);
    rows = List.copyOf(rows);
    json = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(json));
    terms = Collections.unmodifiableMap(new TreeMap<>(terms));
  }

  public static MetricReportSection of(List<MetricValue> values) {
    return new MetricReportSection(
        Position.SYSTEM,
        values,
        List.of(),
        List.of(),
        new LinkedHashMap<>(),
        List::of,
        Map.of(),
        Optional.empty());
  }

  public MetricReportSection at(Position place) {
    return new MetricReportSection(place, values, tables, rows, json, charts, terms, details);
  }

  public MetricReportSection withTables(List<FormattedMetricTable> shown) {
    return new MetricReportSection(position, values, shown, rows, json, charts, terms, details);
  }

  public MetricReportSection withRows(List<Row> shown) {
    return new MetricReportSection(position, values, tables, shown, json, charts, terms, details);
  }

  /** Returns a copy with one more JSON member. */
  public MetricReportSection withJson(String name, Object value) {
    SequencedMap<String, Object> members = new LinkedHashMap<>(json);
    members.put(name, value);
    return new MetricReportSection(position, values, tables, rows, members, charts, terms, details);
  }

  public MetricReportSection withCharts(Supplier<List<Chart>> drawn) {
    return new MetricReportSection(position, values, tables, rows, json, drawn, terms, details);
  }

  public MetricReportSection withTerms(Map<Term, String> all) {
    return new MetricReportSection(position, values, tables, rows, json, charts, all, details);
  }

  public MetricReportSection withDetails(Object result) {
    return new MetricReportSection(
        position, values, tables, rows, json, charts, terms, Optional.of(result));
  }
}
