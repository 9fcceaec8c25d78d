package dev.faultline.reports;

import dev.faultline.figures.FormattedMetricTable;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricAlias.Listing;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The values of sections that the tables of comparisons and sweeps list, by their aliases. */
public final class TabulatedMetrics {
  private TabulatedMetrics() {}

  /** Returns the metrics that a run measured: the main ones, and the others unless always 0. */
  public static List<Metric> of(List<Measurements> runs) {
    List<MetricValue> values = runs.stream().flatMap(run -> run.aliasedValues().stream()).toList();
    List<Metric> listed =
        values.stream()
            .filter(TabulatedMetrics::isListed)
            .map(MetricValue::metric)
            .distinct()
            .toList();
    return values.stream().map(MetricValue::metric).filter(listed::contains).distinct().toList();
  }

  private static boolean isListed(MetricValue value) {
    Listing listing = value.metric().alias().map(MetricAlias::listing).orElse(Listing.NEVER);
    return value.isMeasured()
        && (listing == Listing.ALWAYS
            || (listing == Listing.UNLESS_ZERO && value.knownAmount().orElseThrow() > 0));
  }

  /**
   * Returns the worst value of these runs as a cell: the lowest throughput, and the highest of any
   * other metric. Unless all are exact, the true value may be worse.
   */
  public static String worst(Metric metric, List<Measurements> runs) {
    MetricSpreadOverSeeds spread = MetricSpreadOverSeeds.of(metric, runs);
    boolean isThroughput =
        metric.unit() == MetricUnit.PER_SECOND || metric.unit() == MetricUnit.BYTES_PER_SECOND;
    Optional<Double> worst =
        spread.seeds().stream()
            .flatMap(value -> value.knownAmount().stream())
            .max(isThroughput ? Comparator.reverseOrder() : Comparator.naturalOrder());
    String bound = isThroughput ? "<= " : ">= ";
    return worst
        .map(amount -> (spread.isExact() ? "" : bound) + format(amount, metric.unit()))
        .orElse(FormattedMetricTable.NONE);
  }

  private static String format(double amount, MetricUnit unit) {
    return unit == MetricUnit.NANOSECONDS && amount > 0
        ? NumberFormats.scaledDuration((long) amount)
        : unit.format(amount);
  }
}
