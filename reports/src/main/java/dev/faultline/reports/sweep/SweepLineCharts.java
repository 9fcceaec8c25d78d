package dev.faultline.reports.sweep;

import dev.faultline.reports.LinePanel;
import dev.faultline.reports.LinePanel.Curve;
import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Line;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The line charts of a sweep, which plot measures against a setting. */
record SweepLineCharts(SweepView view, Along along) {

  static final String OUTAGES = "outage time of a run";

  private static final List<Double> PERCENTILES = List.of(50.0, 99.0, 99.9);
  private static final int HEIGHT = 480;
  private static final int GAP = 24;
  private static final int NUMBER = 64;
  private static final int LEGEND_ROW = 20;
  private static final String HOLLOW = " Hollow: not all checks hold.";

  /** Plots p99 latency against the swept setting, beside a ranking or one line's availability. */
  SweepChartLayout overview() {
    return new SweepChartLayout(
        view,
        SweepHeadline.of(view),
        overviewFootnote() + HOLLOW,
        SweepChartLayout.TOP + HEIGHT,
        view.isOneLine() ? this::drawOnlyLine : this::drawRanked);
  }

  private String overviewFootnote() {
    SweepChartMetric latency = SweepChartMetric.latency(view);
    if (view.isOneLine()) {
      return SweepChartLayout.combinedFootnote(
          view, latency, SweepChartMetric.availability(view), "bands");
    }
    return SweepChartLayout.rankingFootnote(view, latency, "bands");
  }

  private void drawOnlyLine(ChartPainter pen) {
    int panels = longestOutage() > 0 ? 3 : 2;
    SweepChartMetric latency = SweepChartMetric.latency(view);
    draw(new LinePanel(pen, room(0, panels), along, scale(List.of(latency))), latency);
    drawAvailability(pen, room(1, panels));
    if (longestOutage() > 0) {
      drawOutages(pen, room(2, panels));
    }
  }

  private void drawRanked(ChartPainter pen) {
    SweepChartTable table = new SweepChartTable(pen, view.compared());
    double checks = SweepChartLayout.RIGHT - Math.max(90, table.width(Entry::checks, 140));
    double numbers = checks - 18 - 3 * NUMBER;
    double left =
        numbers - GAP - LineStyle.SAMPLE_WIDTH - Math.max(120, table.width(Entry::name, 220));
    Rectangle2D room =
        new Rectangle2D.Double(
            SweepChartLayout.LEFT,
            SweepChartLayout.TOP,
            left - 2 * GAP - SweepChartLayout.LEFT,
            HEIGHT);
    SweepChartMetric latency = SweepChartMetric.latency(view);
    // Where every p99 is a failure, only availability tells the lines apart.
    boolean hasLatency =
        view.pointsOfLines().anyMatch(point -> Double.isFinite(latency.at(point).middle()));
    SweepChartMetric plotted = hasLatency ? latency : SweepChartMetric.availability(view);
    LinePanel panel =
        new LinePanel(pen, room, along, hasLatency ? scale(List.of(latency)) : shareScale(plotted));
    panel.highlight(view.compared().getFirst().point().place());
    draw(panel, plotted);
    panel.number(Curve.of(view, plotted::at));
    pen.bold()
        .text(view.where().strip(), left, SweepChartTable.headY(), numbers + NUMBER / 2.0 - left);
    table.rules(left);
    table.ranks(left + GAP - 8);
    table.legend(left + GAP, numbers - left - GAP);
    table.percentile(50, numbers + NUMBER);
    table.percentile(99, numbers + 2 * NUMBER);
    table.availability(numbers + 3 * NUMBER);
    table.checks("all checks hold", checks);
  }

  /**
   * Plots p50, p99 and p99.9 latency on one scale. A fourth panel shows the value of a per-window
   * or per-fault gate, if that gate is the latency check that fails most often.
   */
  SweepChartLayout latency() {
    SweepChartMetric gated = SweepChartMetric.latency(view);
    List<SweepChartMetric> measures =
        Stream.concat(
                PERCENTILES.stream().map(percent -> SweepChartMetric.percentile(view, percent)),
                Stream.of(gated).filter(SweepChartMetric::isScoped))
            .toList();
    return withLegend(
        "Latency against "
            + along.name()
            + ": "
            + (gated.isScoped() ? gated.heading() : "p99")
            + " "
            + SweepView.range(view.pointsOfLines(), gated::at, MetricAxisScale::time),
        gated.isScoped() && view.seeds() > 1
            ? "Of "
                + NumberFormats.count(view.seeds(), "seed")
                + ": the median, in the last panel the worst; bands cover all seeds."
            : SweepChartLayout.latencyFootnote(view, "bands"),
        pen -> {
          for (int i = 0; i < measures.size(); i++) {
            draw(
                new LinePanel(pen, room(i, measures.size()), along, scale(measures)),
                measures.get(i));
          }
        });
  }

  /** Returns whether there are several lines and availability is not perfect on all of them. */
  boolean differInAvailability() {
    return !view.isOneLine() && (longestOutage() > 0 || leastAvailability() < 1);
  }

  SweepChartLayout availability() {
    SweepChartMetric share = SweepChartMetric.availability(view);
    return withLegend(
        share.title()
            + " against "
            + along.name()
            + ": "
            + SweepView.range(
                view.pointsOfLines(),
                share::at,
                fraction -> NumberFormats.percent(fraction, Rounding.DOWN)),
        SweepChartLayout.seedsFootnote(view, share.isScoped() ? "Worst" : "Mean", "bands"),
        pen -> {
          drawAvailability(pen, room(0, longestOutage() > 0 ? 2 : 1));
          if (longestOutage() > 0) {
            drawOutages(pen, room(1, 2));
          }
        });
  }

  private MetricAxisScale scale(List<SweepChartMetric> measures) {
    return MetricAxisScale.latency(
        view.pointsOfLines().flatMap(point -> measures.stream().map(each -> each.at(point))),
        measures.stream().flatMap(each -> each.limit().stream()).toList());
  }

  private void draw(LinePanel panel, SweepChartMetric measure) {
    panel.draw(measure.heading(), Curve.of(view, measure::at), measure.tick());
  }

  private void drawAvailability(ChartPainter pen, Rectangle2D room) {

    SweepChartMetric share = SweepChartMetric.availability(view);
    draw(new LinePanel(pen, room, along, shareScale(share)), share);
  }

  private MetricAxisScale shareScale(SweepChartMetric share) {
    List<SeedSpread> shares = view.pointsOfLines().map(share::at).toList();
    return MetricAxisScale.availability(shares, share.limit(), 1);
  }

  private void drawOutages(ChartPainter pen, Rectangle2D room) {
    new LinePanel(pen, room, along, MetricAxisScale.duration(longestOutage()))
        .draw(OUTAGES, Curve.of(view, Measured::outage), Optional.empty());
  }

  private double leastAvailability() {
    return view.pointsOfLines().mapToDouble(point -> point.availability().low()).min().orElse(0);
  }

  private double longestOutage() {
    return view.pointsOfLines().mapToDouble(point -> point.outage().high()).max().orElse(0);
  }

  private static Rectangle2D room(int index, int count) {
    double step = (double) (SweepChartLayout.WIDTH + GAP) / count;
    return new Rectangle2D.Double(
        SweepChartLayout.LEFT + index * step, SweepChartLayout.TOP, step - GAP, HEIGHT);
  }

  private SweepChartLayout withLegend(
      String title, String footnote, Consumer<ChartPainter> panels) {
    List<Line> named = view.isOneLine() ? List.of() : view.lines();
    double widest =
        named.stream()
            .mapToDouble(line -> LabelTextFitter.width(line.name(), ChartStyle.SUBTITLE_FONT))
            .max()
            .orElse(0);
    double step = Math.min(SweepChartLayout.WIDTH, widest + LineStyle.SAMPLE_WIDTH + GAP);
    int columns = (int) (SweepChartLayout.WIDTH / step);
    int top = SweepChartLayout.TOP + HEIGHT;
    Consumer<ChartPainter> legend =
        pen -> {
          for (int i = 0; i < named.size(); i++) {
            int y = top + 14 + i / columns * LEGEND_ROW;
            new LineStyle(named.get(i).number())
                .label(
                    pen, named.get(i).name(), SweepChartLayout.LEFT + i % columns * step, y, step);
          }
        };
    return new SweepChartLayout(
        view,
        title,
        footnote + HOLLOW,
        top + LEGEND_ROW * Math.ceilDiv(named.size(), columns),
        panels.andThen(legend));
  }
}
