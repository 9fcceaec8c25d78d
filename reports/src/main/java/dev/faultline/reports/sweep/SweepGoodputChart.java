package dev.faultline.reports.sweep;

import dev.faultline.history.OperationSummary;
import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.RequestRates;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.awt.BasicStroke;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Charts offered load, attempts and goodput for each combination of settings, on one scale. */
final class SweepGoodputChart {
  private static final int TOP = SweepChartLayout.TOP + 16;
  private static final int HEIGHT = 180;
  private static final int LABELS = 56;
  private static final int ABOVE = 32;
  private static final int BELOW = 24;

  private final SweepView view;
  private final List<Entry> entries;
  private final MetricAxisScale scale;
  private final int columns;

  /**
   * Creates the chart. At least one point of the sweep must have request rates (a {@link
   * RequestRates}).
   */
  SweepGoodputChart(SweepView view) {
    this.view = view;
    this.entries =
        view.compared().stream()
            .filter(entry -> entry.flow().isPresent())
            .sorted(Comparator.comparingInt(Entry::number))
            .toList();
    this.scale =
        MetricAxisScale.rate(flows().mapToDouble(RequestRates::height).max().orElseThrow());
    this.columns = entries.size() == 4 ? 2 : Math.min(3, entries.size());
  }

  private Stream<RequestRates> flows() {
    return entries.stream().flatMap(entry -> entry.flow().stream());
  }

  SweepChartLayout layout() {
    return new SweepChartLayout(
        view,
        "Goodput over time"
            + view.where()
            + ": availability "
            + SweepView.range(
                view.compared().stream().map(Entry::point),
                SweepView.Measured::availability,
                fraction -> NumberFormats.percent(fraction, Rounding.DOWN)),
        "The first seed, with its warm-up; faults are grey. Brief peaks of attempts are cut off at the top.",
        TOP + Math.ceilDiv(entries.size(), columns) * (ABOVE + HEIGHT + BELOW),
        this::draw);
  }

  private void draw(ChartPainter pen) {
    drawKey(pen);
    int width = SweepChartLayout.WIDTH / columns;
    for (int i = 0; i < entries.size(); i++) {
      int top = TOP + i / columns * (ABOVE + HEIGHT + BELOW) + ABOVE;
      Rectangle2D area =
          new Rectangle2D.Double(
              SweepChartLayout.LEFT + i % columns * width + LABELS,
              top,
              width - LABELS - 8,
              HEIGHT);
      pen.bold().text(entries.get(i).name(), area.getX(), top - 13, area.getWidth());
      drawPanel(pen.muted().in(ChartStyle.LANE_FONT), entries.get(i).flow().orElseThrow(), area);
    }
  }

  private void drawKey(ChartPainter pen) {
    double left = SweepChartLayout.LEFT;
    for (RequestRates.Line line : RequestRates.Line.values()) {
      if (flows().anyMatch(flow -> !flow.values(line).isEmpty())) {
        pen.in(line.style().color()).box(left, SweepChartLayout.TOP + 3, 20, 2);
        pen.text(line.label(), left + 26, SweepChartLayout.TOP + 4);
        left += 48 + pen.width(line.label());
      }
    }
  }

  private void drawPanel(ChartPainter pen, RequestRates flow, Rectangle2D area) {
    TimeAxisScale time = TimeAxisScale.until(flow.until());
    for (OperationSummary.Span fault : flow.faults()) {
      double left = x(fault.from(), time, area);
      pen.in(ChartStyle.translucent(ChartStyle.FAULT_BAR, 110))
          .box(left, area.getY(), Math.max(1, x(fault.to(), time, area) - left), HEIGHT);
    }
    for (AxisTicks.Tick tick : scale.ticks()) {
      double y = y(tick.value(), area);
      pen.in(ChartStyle.GRID).rule(area.getX(), y, area.getMaxX(), y);
      pen.before(tick.label(), area.getX() - 4, y);
    }
    SweepServerLoadChart.drawTimes(pen, time, area);
    for (RequestRates.Line line : RequestRates.Line.values()) {
      if (!flow.values(line).isEmpty()) {
        drawLine(pen, path(flow, line, time, area), line.style(), area);
      }
    }
  }

  private Path2D path(
      RequestRates flow, RequestRates.Line line, TimeAxisScale time, Rectangle2D area) {
    List<Double> values = flow.values(line);
    Path2D path = new Path2D.Double();
    path.moveTo(area.getX(), y(values.getFirst(), area));
    for (int i = 0; i < values.size(); i++) {
      path.lineTo(x(i * flow.window(), time, area), y(values.get(i), area));
      path.lineTo(x(flow.timeline().end(i), time, area), y(values.get(i), area));
    }
    return path;
  }

  private static void drawLine(
      ChartPainter pen, Path2D path, StepRenderer.SeriesStyle style, Rectangle2D area) {
    pen.in(style.color()).draw(path, new BasicStroke(style.width()));
    if (style.filled()) {
      Path2D below = new Path2D.Double(path);
      below.lineTo(area.getMaxX(), area.getMaxY());
      below.lineTo(area.getX(), area.getMaxY());
      pen.in(ChartStyle.translucent(style.color(), 48)).fill(below);
    }
  }

  private static double x(long nanos, TimeAxisScale time, Rectangle2D area) {
    return area.getX() + area.getWidth() * nanos / time.end();
  }

  private double y(double value, Rectangle2D area) {
    return area.getMaxY() - Math.min(1, scale.at(value)) * HEIGHT;
  }
}
