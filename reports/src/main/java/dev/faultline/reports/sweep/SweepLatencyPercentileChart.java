package dev.faultline.reports.sweep;

import dev.faultline.reports.LinePanel;
import dev.faultline.reports.LinePanel.Curve;
import dev.faultline.reports.LinePanel.Dot;
import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.SweepView.Stop;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.values.NumberFormats;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plots latency by percentile for each combination of settings; the x axis is in nines. */
final class SweepLatencyPercentileChart {
  private static final int HEIGHT = 480;
  private static final int NUMBER = 64;
  private static final List<Double> LABELLED = List.of(10.0, 50.0, 90.0, 99.0, 99.9, 99.99);

  /** A high percentile with fewer operations above it than this is too noisy to plot. */
  private static final int MIN_TAIL_SAMPLES = 3;

  private final SweepView view;
  private final List<Double> percents;

  SweepLatencyPercentileChart(SweepView view) {
    this.view = view;
    this.percents =
        view.compared().stream()
            .flatMap(entry -> known(entry.point()))
            .distinct()
            .sorted()
            .toList();
  }

  private static Stream<Double> known(Measured point) {
    return point.latency().keySet().stream()
        .filter(percent ->
            percent <= 90 || point.operations() * (1 - percent / 100) >= MIN_TAIL_SAMPLES);
  }

  SweepChartLayout layout() {
    return new SweepChartLayout(
        view,
        "Latency distribution"
            + view.where()
            + ": p99.9 "
            + SweepView.range(
                view.compared().stream().map(Entry::point),
                point -> point.percentile(99.9),
                MetricAxisScale::time),
        SweepChartLayout.latencyFootnote(view, "bands"),
        SweepChartLayout.TOP + HEIGHT,
        this::draw);
  }

  private void draw(ChartPainter pen) {
    SweepChartTable table = new SweepChartTable(pen, view.compared());
    double numbers = SweepChartLayout.RIGHT - 3 * NUMBER;
    double left = numbers - LineStyle.SAMPLE_WIDTH - table.width(Entry::name, 260);
    table.rules(left);
    table.legend(left, numbers - left);
    table.percentile(50, numbers + NUMBER);
    table.percentile(99, numbers + 2 * NUMBER);
    table.percentile(99.9, SweepChartLayout.RIGHT);

    List<Curve> curves = view.compared().stream().map(this::curve).toList();
    MetricAxisScale scale =
        MetricAxisScale.latency(
            curves.stream().flatMap(curve -> curve.dots().stream()).map(Dot::value), List.of());
    Rectangle2D room =
        new Rectangle2D.Double(
            SweepChartLayout.LEFT, SweepChartLayout.TOP, left - 2 * SweepChartLayout.LEFT, HEIGHT);
    new LinePanel(
            pen,
            room,
            new Along(
                "percentile", percents.stream().map(SweepLatencyPercentileChart::stop).toList()),
            scale)
        .draw("latency", curves, Optional.empty());
  }

  private Curve curve(Entry entry) {
    return new Curve(
        new LineStyle(entry.number()),
        known(entry.point())
            .map(percent ->
                new Dot(percents.indexOf(percent), entry.point().percentile(percent), true))
            .toList());
  }

  private static Stop stop(double percent) {
    return new Stop(
        -StrictMath.log10(1 - percent / 100),
        LABELLED.contains(percent) ? "p" + NumberFormats.plain(percent) : "",
        "");
  }
}
