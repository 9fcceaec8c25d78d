package dev.faultline.reports;

import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.IntFunction;

/** The bars of several runs side by side, on one axis. */
record GroupedBarPlot(SortedMap<Integer, Panel.Bars> byRun, IntFunction<Color> colors) {
  /** The room that the names need below the plot, in pixels. */
  static final int AXIS_HEIGHT = 22;

  private static final int GAP = 24;
  private static final int MAX_BAR_WIDTH = 60;
  private static final int MAX_NAME_WIDTH = 120;

  void draw(ChartPainter pen, Rectangle2D area) {
    MetricAxis axis = MetricAxis.ofBars(List.copyOf(byRun.values()));
    axis.drawLeftOf(pen, area);
    double width = (area.getWidth() + GAP) / byRun.size();
    byRun.forEach((run, panel) -> {
      Rectangle2D part =
          new Rectangle2D.Double(
              area.getX() + byRun.headMap(run).size() * width,
              area.getY(),
              width - GAP,
              area.getHeight());
      drawBars(pen.in(colors.apply(run)), panel.bars(), axis, part);
      drawLabels(pen.in(ChartStyle.LANE_FONT), panel.bars(), axis, part);
    });
  }

  private static void drawBars(
      ChartPainter pen, List<Panel.Bar> bars, MetricAxis axis, Rectangle2D area) {
    double pitch = area.getWidth() / bars.size();
    double width = Math.clamp(0.8 * pitch, 1, MAX_BAR_WIDTH);
    double zero = axis.y(0, area);
    for (int i = 0; i < bars.size(); i++) {
      double y = axis.y(bars.get(i).value(), area);
      pen.box(
          area.getX() + (i + 0.5) * pitch - width / 2,
          Math.min(y, zero),
          width,
          Math.abs(zero - y));
    }
  }

  /** Draws as many names as fit, and all values or else that of the highest bar. */
  private static void drawLabels(
      ChartPainter pen, List<Panel.Bar> bars, MetricAxis axis, Rectangle2D area) {
    double pitch = area.getWidth() / bars.size();
    double nameWidth =
        Math.min(
            Math.max(MAX_NAME_WIDTH, pitch - 8),
            bars.stream().mapToDouble(bar -> pen.width(bar.name())).max().orElse(0));
    int every = (int) Math.ceil((nameWidth + 6) / pitch);
    boolean valuesFit =
        bars.stream().allMatch(bar -> pen.width(axis.unit().format(bar.value())) + 4 < pitch);
    int highest = bars.indexOf(Collections.max(bars, Comparator.comparingDouble(Panel.Bar::value)));
    for (int i = 0; i < bars.size(); i++) {
      Panel.Bar bar = bars.get(i);
      double x = area.getX() + (i + 0.5) * pitch;
      if (i % every == 0) {
        pen.text(
            bar.name(),
            x - Math.min(nameWidth, pen.width(bar.name())) / 2,
            area.getMaxY() + 10,
            nameWidth);
      }
      if (valuesFit || i == highest) {
        String text = (valuesFit ? "" : bar.name() + ": ") + axis.unit().format(bar.value());
        double left = Math.min(x - pen.width(text) / 2, area.getMaxX() - pen.width(text));
        pen.text(text, Math.max(area.getX(), left), axis.y(bar.value(), area) - 7, area.getWidth());
      }
    }
  }
}
