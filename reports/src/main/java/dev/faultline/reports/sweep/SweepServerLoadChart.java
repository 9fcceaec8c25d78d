package dev.faultline.reports.sweep;

import dev.faultline.reports.HeatGrid;
import dev.faultline.reports.HeatMap;
import dev.faultline.reports.HeatScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.values.NumberFormats;
import java.awt.geom.Rectangle2D;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Draws a small heat map of server load for each combination of settings, on one scale. */
final class SweepServerLoadChart {
  private static final int MAPS_TOP = SweepChartLayout.TOP + HeatMap.KEY_HEIGHT;
  private static final int MAP_HEIGHT = 200;
  private static final int MAX_ROW_HEIGHT = 16;
  private static final int NAMES = 40;
  private static final int ABOVE = 28;
  private static final int BELOW = 24;

  private final SweepView view;
  private final List<Entry> entries;
  private final List<HeatGrid> grids;
  private final HeatScale scale;
  private final int columns;
  private final int height;

  /** Creates the chart. At least one point of the sweep must have measurements of server load. */
  SweepServerLoadChart(SweepView view) {
    this.view = view;
    this.entries = view.compared().stream().filter(entry -> entry.load().isPresent()).toList();
    this.grids = entries.stream().map(entry -> entry.load().orElseThrow()).toList();
    this.scale = HeatScale.of(grids);
    this.columns = entries.size() == 4 ? 2 : Math.min(3, entries.size());
    int rows = grids.stream().mapToInt(grid -> grid.rows().size()).max().orElseThrow();
    this.height = rows * Math.clamp(MAP_HEIGHT / rows, 1, MAX_ROW_HEIGHT);
  }

  SweepChartLayout layout() {
    return new SweepChartLayout(
        view,
        "Load per server over time"
            + view.where()
            + ": "
            + scale.measure().label()
            + " up to "
            + scale
                .measure()
                .print(grids.stream().flatMapToDouble(HeatGrid::values).max().orElse(0)),
        "The first seed, with its warm-up; servers from top to bottom, virtual time from left to right.",
        MAPS_TOP + Math.ceilDiv(entries.size(), columns) * (ABOVE + height + BELOW),
        this::draw);
  }

  private void draw(ChartPainter pen) {
    HeatGrid coarsest = Collections.max(grids, Comparator.comparingInt(HeatGrid::serversPerRow));
    HeatMap key = new HeatMap(coarsest, scale);
    pen.before(key.caption(), SweepChartLayout.RIGHT - HeatMap.KEY_WIDTH, MAPS_TOP - 10);
    key.drawKey(pen.g2(), SweepChartLayout.RIGHT - HeatMap.KEY_WIDTH, SweepChartLayout.TOP - 6);
    int width = SweepChartLayout.WIDTH / columns;
    for (int i = 0; i < entries.size(); i++) {
      int top = MAPS_TOP + i / columns * (ABOVE + height + BELOW) + ABOVE;
      Rectangle2D area =
          new Rectangle2D.Double(
              SweepChartLayout.LEFT + i % columns * width + NAMES, top, width - NAMES - 8, height);
      pen.bold().text(entries.get(i).name(), area.getX(), top - 11, area.getWidth());
      TimeAxisScale time = TimeAxisScale.until(grids.get(i).until());
      new HeatMap(grids.get(i), scale).draw(pen.g2(), area, time.end());
      drawNames(pen.muted().in(ChartStyle.LANE_FONT), grids.get(i).rows(), area);
      drawTimes(pen.muted().in(ChartStyle.LANE_FONT), time, area);
    }
  }

  private static void drawNames(ChartPainter pen, List<HeatGrid.Row> rows, Rectangle2D area) {
    int every = rows.size() <= 12 ? 1 : (int) AxisTicks.step(rows.size(), 6);
    for (int row = 0; row < rows.size(); row += every) {
      pen.before(
          rows.get(row).name(),
          area.getX() - 4,
          area.getY() + area.getHeight() * (row + 0.5) / rows.size());
    }
  }

  static void drawTimes(ChartPainter pen, TimeAxisScale time, Rectangle2D area) {
    double step = AxisTicks.step(time.max(), 6);
    for (int i = 0; i * step <= time.max(); i++) {
      double x = area.getX() + area.getWidth() * i * step / time.max();
      pen.rule(x, area.getMaxY(), x, area.getMaxY() + 3);
      pen.centred(NumberFormats.plain(i * step) + " " + time.unit(), x, area.getMaxY() + 11);
    }
  }
}
