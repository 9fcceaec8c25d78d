package dev.faultline.scenario.datafile;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Detects tables that have a row per metric, interval or histogram bucket instead of a row per
 * request, as load tools and monitoring systems write them.
 */
public final class AggregateRowDetector {
  private static final Pattern METRIC = Pattern.compile("metric(name)?|measurement|field");
  private static final Pattern COUNT =
      Pattern.compile(
          "(total|num|numberof)?(count|(request|sample)count|requests|reqs|hits|samples)"
              + "(s|sec|persec|persecond|perminute)?|rps|qps|tps|(request)?rate|throughput|frequency");
  private static final Pattern OTHER_THAN_ONE = Pattern.compile("(?!1(\\.0*)?$)[0-9][0-9.eE+-]*");

  private final List<String> headings;
  private final int metricColumn;
  private final List<Integer> countColumns;
  private String firstMetric = "";

  public AggregateRowDetector(List<String> headings) {
    this.headings = headings;
    this.metricColumn = columns(headings, METRIC).stream().findFirst().orElse(-1);
    // A single column holds the times, whatever its heading is.
    this.countColumns = headings.size() > 1 ? columns(headings, COUNT) : List.of();
  }

  private static List<Integer> columns(List<String> headings, Pattern name) {
    return IntStream.range(0, headings.size())
        .filter(i -> name.matcher(letters(headings.get(i))).matches())
        .boxed()
        .toList();
  }

  private static String letters(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }

  /** Throws an {@link IllegalArgumentException} if a row is not a single request. */
  public void requireOneRequest(List<String> cells) {
    if (headings.size() > 1 && metricColumn >= 0 && metricColumn < cells.size()) {
      requireSameMetric(cells.get(metricColumn));
    }
    for (int column : countColumns) {
      if (column < cells.size() && OTHER_THAN_ONE.matcher(cells.get(column)).matches()) {
        throw new IllegalArgumentException(
            "expected a row for each request, but column '"
                + headings.get(column)
                + "' says that this one stands for "
                + cells.get(column)
                + "; give rates as arrivals.curve, or remove the column if rows are requests");
      }
    }
  }

  private void requireSameMetric(String metric) {
    if (firstMetric.isEmpty()) {
      firstMetric = metric;
    } else if (!firstMetric.equals(metric)) {
      throw new IllegalArgumentException(
          "expected a row for each request, got one for each metric: column '"
              + headings.get(metricColumn)
              + "' has "
              + firstMetric
              + " and "
              + metric
              + "; select one with the key where: { "
              + headings.get(metricColumn)
              + ": "
              + firstMetric
              + " }");
    }
  }
}
