package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jfree.chart.plot.XYPlot;

/** Draws a heat map of servers over time, with the first server at the top. */
public record HeatMap(HeatGrid grid, HeatScale scale) {
  /** The size of the colour key, in pixels. */
  public static final int KEY_WIDTH = 500;

  public static final int KEY_HEIGHT = 22;

  private static final int KEY_MARGIN = 24;
  private static final int SWATCH_HEIGHT = 8;
  private static final int NAME_HEIGHT = 13;
  private static final Color DOWN = new Color(0x9A9A9A);

  /**
   * Returns the heat map's caption, which says what a row shows and, if there are grey cells, that
   * grey means down.
   */
  public String caption() {
    boolean allUp = grid.rows().stream().allMatch(row -> row.down().isEmpty());
    return grid.caption() + (allUp ? "" : ChartStyle.DOT + "grey: down");
  }

  /**
   * Returns the map as a plot without a time axis, with as many row names as fit its height.
   *
   * @param end the time at the right edge, in virtual nanoseconds
   */
  XYPlot plot(int height, long end) {
    int rows = grid.rows().size();
    int every = (int) Math.max(1, AxisTicks.step(rows, Math.max(1, height / NAME_HEIGHT)));
    List<AxisTicks.Tick> names = new ArrayList<>();
    for (int row = 0; row < rows; row += every) {
      names.add(new AxisTicks.Tick(rows - row - 0.5, grid.rows().get(row).name()));
    }
    return PlotOverlayAnnotation.plot(rows, names, (g2, area) -> draw(g2, area, end));
  }

  /**
   * Draws the cells. All cells of one shade form a single pixel-aligned shape, which keeps an SVG
   * small and free of seams.
   *
   * @param end the time at the right edge, in virtual nanoseconds
   */
  public void draw(Graphics2D g2, Rectangle2D area, long end) {
    int down = scale.shades();
    List<Path2D> shapes = Stream.<Path2D>generate(Path2D.Float::new).limit(down + 1L).toList();
    double height = area.getHeight() / grid.rows().size();
    int gap = height >= NAME_HEIGHT ? 1 : 0;
    for (int row = 0; row < grid.rows().size(); row++) {
      double top = Math.rint(area.getY() + row * height);
      double bottom = Math.rint(area.getY() + (row + 1) * height) - gap;
      int[] shades = grid.rows().get(row).values().stream().mapToInt(scale::shade).toArray();
      grid.rows().get(row).down().forEach(window -> shades[window] = down);
      int from = 0;
      for (int to = 1; to <= shades.length; to++) {
        if (to == shades.length || shades[to] != shades[from]) {
          addCell(
              shapes.get(shades[from]), edge(from, area, end), top, edge(to, area, end), bottom);
          from = to;
        }
      }
    }
    Graphics2D crisp = (Graphics2D) g2.create();
    crisp.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_OFF);
    for (int shade = 0; shade < shapes.size(); shade++) {
      crisp.setPaint(shade == down ? DOWN : scale.color(shade));
      crisp.fill(shapes.get(shade));
    }
    crisp.dispose();
  }

  private double edge(int window, Rectangle2D area, long end) {
    return Math.rint(
        area.getX() + area.getWidth() * Math.min(window * grid.window(), grid.until()) / end);
  }

  private static void addCell(Path2D shape, double left, double top, double right, double bottom) {
    shape.moveTo(left, top);
    shape.lineTo(right, top);
    shape.lineTo(right, bottom);
    shape.lineTo(left, bottom);
  }

  /** Draws the colour key, with its upper left corner at the given position. */
  public void drawKey(Graphics2D g2, double left, double top) {
    int width = (KEY_WIDTH - 2 * KEY_MARGIN) / scale.shades();
    List<String> labels = scale.labels();
    g2.setFont(ChartStyle.LANE_FONT);
    for (int i = 0; i < labels.size(); i++) {
      int x = (int) left + KEY_MARGIN + i * width;
      int y = (int) top + KEY_HEIGHT - SWATCH_HEIGHT;
      g2.setPaint(ChartStyle.MUTED_TEXT);
      g2.drawString(
          labels.get(i),
          (float) (x - LabelTextFitter.width(labels.get(i), ChartStyle.LANE_FONT) / 2),
          y - 3f);
      if (i < scale.shades()) {
        g2.setPaint(scale.color(i));
        g2.fillRect(x, y, width, SWATCH_HEIGHT);
      }
    }
  }
}
