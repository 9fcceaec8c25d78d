package dev.faultline.reports;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.values.NumberFormats;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;

/** Draws time series and timelines over the bands of the faults. */
record TimeSeriesPanels(ChartLayout layout, TimeAxisScale scale, int seriesHeight) {
  private static final int LANE_HEIGHT = 14;
  private static final int STACKED_ROW_HEIGHT = 8;
  private static final double MIN_SIZE = 2.5;
  private static final int COLORS = 6;

  /** A line of a run that ended at {@code end}. */
  record Steps(Panel.Line line, long end, StepRenderer.SeriesStyle style) {}

  /** Returns a heading and a plot with the lines of one run; all but the highest are grey. */
  List<ChartLayout.Panel> series(String title, Panel.TimeSeries series, MetricAxis axis, long end) {
    List<Panel.Line> named = ChartPanelPreparer.highest(series, COLORS);
    List<Steps> lines = new ArrayList<>();
    for (Panel.Line line : series.lines()) {
      int index = named.indexOf(line);
      if (index < 0) {
        lines.addFirst(
            new Steps(line, end, new StepRenderer.SeriesStyle(ChartStyle.AXIS, 0.7f, false)));
      } else {
        lines.add(
            new Steps(
                line,
                end,
                new StepRenderer.SeriesStyle(
                    new LineStyle(index).color(), 1.6f, named.size() == 1)));
      }
    }
    int others = lines.size() - named.size();
    return List.of(
        heading(
            title
                + (others > 0
                    ? " (" + NumberFormats.count(others, "lower line") + " in grey)"
                    : ""),
            named.stream().map(Panel.Line::name).toList()),
        plot(lines, axis));
  }

  /** Returns a plot of the same line in several runs. */
  ChartLayout.Panel overlay(List<Steps> lines, MetricUnit unit) {
    Panel.TimeSeries all = new Panel.TimeSeries("", unit, lines.stream().map(Steps::line).toList());
    return plot(lines, MetricAxis.ofSeries(List.of(all)));
  }

  private ChartLayout.Panel plot(List<Steps> lines, MetricAxis axis) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    lines.forEach(line -> dataset.addSeries(dataset.getSeriesCount(), corners(line, axis)));
    List<AxisTicks.Tick> ticks =
        axis.ticks().stream()
            .map(tick -> new AxisTicks.Tick(axis.at(tick), axis.unit().format(tick)))
            .toList();
    XYPlot plot =
        new XYPlot(
            dataset,
            null,
            AxisTicks.linear("", -0.02, 1.04, ticks),
            new StepRenderer(lines.stream().map(Steps::style).toList()));
    ChartLayout.clear(plot);
    plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    return layout.marked(plot, seriesHeight);
  }

  private double[][] corners(Steps steps, MetricAxis axis) {
    List<Panel.Point> points = steps.line().points();
    double[][] corners = new double[2][2 * points.size()];
    for (int i = 0; i < corners[0].length; i++) {
      int next = (i + 1) / 2;
      corners[0][i] = scale.at(next < points.size() ? (long) points.get(next).x() : steps.end());
      corners[1][i] = axis.at(points.get(i / 2).y());
    }
    return corners;
  }

  /** Returns a heading and the lanes, which get thinner and lose names if there are many. */
  List<ChartLayout.Panel> timeline(
      String title, Panel.Timeline timeline, List<String> kinds, int maxHeight) {
    TimelineLayout rows = TimelineLayout.of(timeline);
    if (timeline.showsStates()) {
      StateTimelinePlot states = new StateTimelinePlot(rows, kinds, scale);
      return List.of(
          heading(title, kinds, states::color),
          layout.marked(
              PlotOverlayAnnotation.panel(states.height(), states::draw).plot(), states.height()));
    }
    int lanes = rows.lanes().size();
    int height =
        Math.min(maxHeight, Math.max(lanes * LANE_HEIGHT, rows.rows() * STACKED_ROW_HEIGHT));
    ChartLayout.Panel panel =
        PlotOverlayAnnotation.panel(
            height,
            (pen, area) -> {
              drawNames(rows, pen.in(ChartStyle.LANE_FONT), area);
              drawBars(rows, kinds, pen, area);
            });
    String count =
        lanes * LANE_HEIGHT > height ? " (" + NumberFormats.count(lanes, "lane") + ")" : "";
    return List.of(heading(title + count, kinds), layout.marked(panel.plot(), height));
  }

  private static void drawNames(TimelineLayout rows, ChartPainter pen, Rectangle2D area) {
    double pitch = area.getHeight() / rows.rows();
    double free = 0;
    for (TimelineLayout.Lane lane : rows.lanes()) {
      double middle = (lane.firstRow() + lane.rows() / 2.0) * pitch;
      if (middle >= free) {
        drawName(pen, lane.name(), area.getX() - 4, area.getY() + middle);
        free = middle + 0.8 * LANE_HEIGHT;
      }
    }
  }

  private void drawBars(
      TimelineLayout rows, List<String> kinds, ChartPainter pen, Rectangle2D area) {
    double pitch = area.getHeight() / rows.rows();
    double[] free = new double[rows.rows()];
    for (TimelineLayout.Bar each : rows.bars()) {
      Panel.Interval interval = each.interval();
      Rectangle2D bar = scale.span(area, interval.from(), interval.to());
      // An interval gives way by a few pixels, so that it hides no short one before it.
      double left = Math.clamp(free[each.row()], bar.getX(), bar.getX() + 2 * MIN_SIZE);
      free[each.row()] = left + MIN_SIZE;
      // The last pixel stays empty, which separates consecutive intervals of one kind.
      pen.in(new LineStyle(kinds.indexOf(interval.kind())).color())
          .box(
              left,
              area.getY() + (each.row() + 0.1) * pitch,
              Math.max(MIN_SIZE, bar.getMaxX() - left - 1),
              Math.max(1, 0.8 * pitch));
    }
  }

  private static void drawName(ChartPainter pen, String name, double right, double y) {
    double room = ChartStyle.LEFT - 6;
    pen.text(name, right - Math.min(room, pen.width(name)), y, room);
  }

  /** Returns a line of text that introduces the plots below it. */
  static ChartLayout.Panel heading(String title) {
    return heading(title, List.of());
  }

  private static ChartLayout.Panel heading(String title, List<String> key) {
    return heading(title, key, i -> new LineStyle(i).color());
  }

  /** Returns a title, followed by a key to the colours of its plot. */
  private static ChartLayout.Panel heading(
      String title, List<String> key, IntFunction<Color> colors) {
    return PlotOverlayAnnotation.panel(
        20,
        (pen, area) -> {
          double y = area.getMaxY() - 7;
          double titleWidth =
              Math.min(pen.width(title), (key.isEmpty() ? 1 : 0.6) * area.getWidth());
          pen.in(ChartStyle.BLACK).text(title, area.getX(), y, titleWidth);
          double x = area.getX() + titleWidth + 24;
          for (int i = 0; i < key.size(); i++) {
            double room =
                Math.min(
                    pen.muted().width(key.get(i)), (area.getMaxX() - x) / (key.size() - i) - 14);
            pen.in(colors.apply(i)).box(x, y - 4, 10, 9);
            pen.muted().text(key.get(i), x + 14, y, room);
            x += room + 28;
          }
        });
  }
}
