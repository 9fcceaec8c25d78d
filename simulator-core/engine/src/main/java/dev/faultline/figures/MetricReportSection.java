package dev.faultline.figures;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Values that a family shows in a released format of its own. The outputs print what it has
 * formatted, and do not list its values again.
 *
 * @param values those of metrics with a {@link MetricAlias}
 * @param details the family's own result, from which the rest is derived
 */
public record MetricReportSection(
    Position position,
    List<MetricValue> values,
    Format format,
    Map<Term, String> terms,
    Optional<Object> details) {
  /**
   * Formats a section on demand, because gates and sweeps read only its values. Sections are
   * compared, so implementations must be records.
   */
  public interface Format {
    default List<FormattedMetricTable> tables() {
      return List.of();
    }

    default List<Row> rows() {
      return List.of();
    }

    /** Returns members of a run's JSON object: maps, lists, texts, numbers and durations. */
    default Map<String, Object> json() {
      return Map.of();
    }

    default List<Chart> charts() {
      return List.of();
    }
  }

  private record Unformatted() implements Format {}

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
    /** No output uses it, but the sweep journals of release b8376b95 name it. */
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
    terms = Collections.unmodifiableMap(new TreeMap<>(terms));
  }

  public static MetricReportSection of(List<MetricValue> values) {
    return new MetricReportSection(
        Position.SYSTEM, values, new Unformatted(), Map.of(), Optional.empty());
  }

  public MetricReportSection at(Position place) {
    return new MetricReportSection(place, values, format, terms, details);
  }

  public MetricReportSection withFormat(Format shown) {
    return new MetricReportSection(position, values, shown, terms, details);
  }

  public MetricReportSection withTerms(Map<Term, String> all) {
    return new MetricReportSection(position, values, format, all, details);
  }

  public MetricReportSection withDetails(Object result) {
    return new MetricReportSection(position, values, format, terms, Optional.of(result));
  }
}
