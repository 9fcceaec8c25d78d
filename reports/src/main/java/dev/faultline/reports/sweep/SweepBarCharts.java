package dev.faultline.reports.sweep;

import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.NinesScale;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/** The bar charts of a sweep, with one row per combination of settings that is compared. */
record SweepBarCharts(SweepView view) {
  private static final int NAMES = 300;
  private static final int NUMBER = 72;
  private static final int GAP = 24;

  /** Bars longer than this multiple of the shortest are clipped, to keep the others readable. */
  private static final int OUTLIER = 25;

  /** The latency axis ends this factor beyond a limit, so that a clipped bar crosses the limit. */
  private static final double PAST_LIMIT = 1.2;

  /**
   * Returns a chart that ranks the combinations of settings by p99 latency, with a table. Faults
   * that are judged by availability alone get a chart of that instead.
   */
  SweepChartLayout ranking() {
    if (view.worstCase().isPresent()
        && SweepChartMetric.latency(view).limit().isEmpty()
        && SweepChartMetric.availability(view).limit().isPresent()) {
      return availability(SweepHeadline.of(view));
    }
    return new SweepChartLayout(
        view,
        SweepHeadline.of(view),
        SweepChartLayout.rankingFootnote(view, SweepChartMetric.latency(view), "whiskers"),
        SweepChartTable.bottom(view.compared()) + 36,
        this::drawRanking);
  }

  private void drawRanking(ChartPainter pen) {
    SweepChartTable table = new SweepChartTable(pen, view.compared());
    double left = drawNames(table);
    double checks = SweepChartLayout.RIGHT - Math.max(NUMBER, table.width(Entry::checks, 210));
    double right = checks - GAP - 5 * NUMBER;
    SweepChartMetric latency = SweepChartMetric.latency(view);
    MetricAxisScale scale = MetricAxisScale.duration(axisMaximum(latency));
    table.bars(latency.heading(), left, right - left, scale, latency::at, Measured::holds);
    latency
        .limit()
        .filter(limit -> scale.at(limit) <= 1)
        .ifPresent(limit ->
            table.mark(
                "limit " + MetricAxisScale.time(limit), left + (right - left) * scale.at(limit)));
    if (latency.isScoped()) {
      table.numbers(
          "worst",
          right + NUMBER,
          pen.bold(),
          point -> MetricAxisScale.time(latency.at(point).middle()));
      table.percentile(99, right + 2 * NUMBER);
    } else {
      table.percentile(99, right + NUMBER);
      table.numbers("ratio", right + 2 * NUMBER, pen, this::ratio);
    }
    table.percentile(50, right + 3 * NUMBER);
    table.percentile(99.9, right + 4 * NUMBER);
    table.availability(right + 5 * NUMBER);
    table.checks("checks", checks);
  }

  private double axisMaximum(SweepChartMetric latency) {
    double[] values =
        view.compared().stream()
            .map(entry -> latency.at(entry.point()))
            .flatMapToDouble(p99 -> DoubleStream.of(p99.middle(), p99.high()))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (values.length == 0) {
      return 0;
    }
    double greatest =
        Math.max(
            values[values.length - 1],
            PAST_LIMIT
                * latency
                    .limit()
                    .filter(limit -> limit < 3 * values[values.length - 1])
                    .orElse(0.0));
    return Math.min(greatest, Math.max(OUTLIER * values[0], values[values.length / 2]));
  }

  private String ratio(Measured point) {
    double ratio =
        point.percentile(99).middle() / view.compared().getFirst().point().percentile(99).middle();
    return Double.isFinite(ratio) && ratio > 0 ? NumberFormats.significant(ratio) + " ×" : "";
  }

  /** Shows the success rate beside the total outage time. */
  SweepChartLayout availability() {
    SweepChartMetric share = SweepChartMetric.availability(view);
    return availability(
        share.title()
            + view.where()
            + ": "
            + SweepView.range(
                view.compared().stream().map(Entry::point),
                share::at,
                fraction -> NumberFormats.percent(fraction, Rounding.DOWN)));
  }

  private SweepChartLayout availability(String title) {
    SweepChartMetric share = SweepChartMetric.availability(view);
    return new SweepChartLayout(
        view,
        title,
        SweepChartLayout.seedsFootnote(view, share.isScoped() ? "Worst" : "Mean", "whiskers")
            + (share.limit().isPresent()
                ? " Orange: a seed is below the limit."
                : " Orange: some operations failed.")
            + (longestOutage() == 0 ? " No outage was measured." : ""),
        SweepChartTable.bottom(view.compared()) + (share.limit().isPresent() ? 36 : 24),
        this::drawAvailability);
  }

  private void drawAvailability(ChartPainter pen) {
    SweepChartTable table = new SweepChartTable(pen, view.compared());
    double left = drawNames(table);
    double longest = longestOutage();
    double room = SweepChartLayout.RIGHT - left;
    double width = (longest == 0 ? room : room / 2 - GAP) - NUMBER;
    SweepChartMetric share = SweepChartMetric.availability(view);
    Predicate<Measured> isAvailable = point -> share.at(point).low() >= share.limit().orElse(1.0);
    MetricAxisScale scale =
        MetricAxisScale.availability(
            view.compared().stream().map(entry -> share.at(entry.point())).toList(),
            share.limit(),
            0);
    table.bars(share.heading(), left, width, scale, share::at, isAvailable);
    share
        .limit()
        .ifPresent(limit ->
            table.mark("limit " + NinesScale.label(limit), left + width * scale.at(limit)));
    table.numbers(
        "available",
        left + width + NUMBER,
        pen,
        point -> NumberFormats.percent(share.at(point).middle(), Rounding.DOWN));
    if (longest == 0) {
      return;
    }
    table.bars(
        SweepLineCharts.OUTAGES,
        SweepChartLayout.RIGHT - NUMBER - width,
        width,
        MetricAxisScale.duration(longest),
        Measured::outage,
        isAvailable);
    table.numbers(
        "outages",
        SweepChartLayout.RIGHT,
        pen,
        point -> MetricAxisScale.time(point.outage().middle()));
  }

  private double longestOutage() {
    return view.compared().stream()
        .mapToDouble(entry -> entry.point().outage().high())
        .max()
        .orElse(0);
  }

  /** Draws the name column and returns the x coordinate of the next column. */
  private static double drawNames(SweepChartTable table) {
    table.rules(SweepChartLayout.LEFT);
    table.names(SweepChartLayout.LEFT, NAMES);
    return SweepChartLayout.LEFT + table.width(Entry::name, NAMES) + GAP;
  }
}
