package dev.faultline.reports.sweep;

import dev.faultline.reports.ChartHeading;
import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Entry;

/** The title of a sweep's main chart: its conclusion, or else a description that ranks nothing. */
final class SweepHeadline {
  private SweepHeadline() {}

  static String of(SweepView view) {
    return view.worstCase()
        .map("Worst case: "::concat)
        .or(() ->
            view.conclusion()
                .filter(text -> ChartHeading.titleWidth(text) <= SweepChartLayout.WIDTH))
        .orElseGet(() -> describe(view));
  }

  private static String describe(SweepView view) {
    if (view.isOneLine()) {
      return ofLine(view.along().orElseThrow().name(), view.lines().getFirst())
          + (view.seeds() == 1 ? ", on one seed" : "");
    }
    return "p99"
        + view.where()
        + " "
        + SweepView.range(
            view.compared().stream().map(Entry::point),
            point -> point.percentile(99),
            MetricAxisScale::time);
  }

  /** Headlines a sweep of one setting. */
  static String ofLine(String setting, SweepView.Line line) {
    return line.bound()
        .map("All checks hold with "::concat)
        .orElse("Where all checks hold by " + setting + ": " + line.holding());
  }
}
