package dev.faultline.reports;

import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LineStyle;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Curves of the same function on common axes, each in the style of its case. */
public record CurvePlot(SortedMap<Integer, Panel.Curve> byCase, IntFunction<LineStyle> styles) {
  /** The room that the x axis needs below the plot, in pixels. */
  public static final int AXIS_HEIGHT = 40;

  private static final int SYMBOLS = 4;

  public void draw(ChartPainter pen, Rectangle2D area) {
    List<Panel.Curve> curves = List.copyOf(byCase.values());
    MetricAxis xAxis = MetricAxis.xOf(curves);
    MetricAxis yAxis = MetricAxis.yOf(curves);
    yAxis.drawLeftOf(pen, area);
    for (double tick : xAxis.ticks()) {
      double x = xAxis.x(tick, area);
      pen.in(ChartStyle.GRID).rule(x, area.getY(), x, area.getMaxY() + 4);
      pen.in(ChartStyle.LABEL_FONT).centred(xAxis.unit().format(tick), x, area.getMaxY() + 13);
    }
    pen.muted().centred(curves.getFirst().xLabel(), area.getCenterX(), area.getMaxY() + 30);
    SortedMap<Integer, List<Panel.Point>> pixels = new TreeMap<>();
    byCase.forEach((index, curve) ->
        pixels.put(
            index,
            curve.points().stream()
                .map(point -> new Panel.Point(xAxis.x(point.x(), area), yAxis.y(point.y(), area)))
                .toList()));
    pixels.forEach((index, points) -> drawLine(pen, styles.apply(index), points));
    pixels.forEach((index, points) -> drawSymbols(pen, index, points));
  }

  private static void drawLine(ChartPainter pen, LineStyle style, List<Panel.Point> points) {
    Path2D path = new Path2D.Double();
    path.moveTo(points.getFirst().x(), points.getFirst().y());
    points.forEach(point -> path.lineTo(point.x(), point.y()));
    pen.in(style.color()).draw(path, style.stroke());
  }

  /** Marks all points of a single curve, and staggered ones of several, so equal curves show. */
  private void drawSymbols(ChartPainter pen, int index, List<Panel.Point> points) {
    LineStyle style = styles.apply(index);
    if (byCase.size() == 1) {
      points.forEach(point -> style.symbol(pen, point.x(), point.y(), true));
      return;
    }
    double step = (points.getLast().x() - points.getFirst().x()) / SYMBOLS;
    for (int i = 0; i < SYMBOLS; i++) {
      double x = points.getFirst().x() + step * (i + index / (byCase.lastKey() + 1.0));
      Panel.Point nearest =
          Collections.min(points, Comparator.comparingDouble(point -> Math.abs(point.x() - x)));
      style.symbol(pen, nearest.x(), nearest.y(), true);
    }
  }
}
