package dev.faultline.figures;

import java.util.Optional;

/**
 * The released spellings of a metric that a {@link MetricReportSection} shows.
 *
 * @param namespace the key of its gate, which begins the name of its check: {@code log}
 * @param column its heading in {@code sweep.csv}; sweeps store only the metrics that have one
 * @param lowerBoundsColumn the column that names this one in runs where it holds a lower bound
 * @param table the heading of its table in the summary of a sweep
 */
public record MetricAlias(
    String namespace,
    Optional<String> column,
    Optional<String> lowerBoundsColumn,
    Listing listing,
    String table) {
  /** When the tables that compare runs list a metric. */
  public enum Listing {
    NEVER,
    UNLESS_ZERO,
    ALWAYS
  }

  public static MetricAlias of(String namespace) {
    return new MetricAlias(namespace, Optional.empty(), Optional.empty(), Listing.NEVER, "");
  }

  public MetricAlias inColumn(String heading) {
    return new MetricAlias(namespace, Optional.of(heading), lowerBoundsColumn, listing, table);
  }

  public MetricAlias withLowerBoundsIn(String heading) {
    return new MetricAlias(namespace, column, Optional.of(heading), listing, table);
  }

  public MetricAlias listed(Listing when, String heading) {
    return new MetricAlias(namespace, column, lowerBoundsColumn, when, heading);
  }
}
