package dev.faultline.reports;

import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.SeedSpread;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;

/** One figure in several cases, as labelled horizontal bars. An inexact value has a hollow bar. */
public record MetricBarChart(List<MetricSpreadOverSeeds> cases, IntFunction<Color> colors) {
  private static final int THICKNESS = 10;
  private static final int MARGIN = 16;

  /** Draws a row for each case into the area, and the figure's description above it. */
  public void draw(ChartPainter pen, Rectangle2D area) {
    drawHeading(pen.in(ChartStyle.LABEL_FONT).in(ChartStyle.BLACK), area);
    ChartPainter small = pen.in(ChartStyle.LANE_FONT);
    double labels = cases.stream().mapToDouble(each -> small.width(each.text())).max().orElse(0);
    double most =
        cases.stream()
            .flatMap(each -> each.range().stream())
            .mapToDouble(SeedSpread::high)
            .max()
            .orElse(0);
    double scale = most > 0 ? Math.max(0, area.getWidth() - labels - MARGIN) / most : 0;
    DoubleUnaryOperator x = value -> area.getX() + Math.max(1, value * scale);
    for (int row = 0; row < cases.size(); row++) {
      MetricSpreadOverSeeds value = cases.get(row);
      double y = Math.rint(area.getY() + (row + 0.5) * area.getHeight() / cases.size());
      double end = area.getX();
      if (value.range().isPresent()) {
        SeedSpread range = value.range().get();
        Rectangle2D bar =
            new Rectangle2D.Double(
                area.getX(),
                y - THICKNESS / 2.0,
                x.applyAsDouble(range.middle()) - area.getX(),
                THICKNESS);
        if (value.isExact()) {
          pen.in(colors.apply(row)).fill(bar);
        } else {
          pen.in(colors.apply(row)).draw(bar, ChartStyle.HAIRLINE);
        }
        end = x.applyAsDouble(range.high());
        if (range.low() < range.high()) {
          pen.rule(x.applyAsDouble(range.low()), y, end, y);
        }
      }
      small.text(value.text(), end + 4, y);
    }
  }

  private void drawHeading(ChartPainter pen, Rectangle2D area) {
    String text = cases.getFirst().figure().label();
    double room = area.getWidth() - 6;
    int cut = pen.width(text) <= room ? -1 : text.lastIndexOf(' ', text.length() / 2 + 4);
    pen.text(text.substring(0, Math.max(0, cut)), area.getX(), area.getY() - 22, room);
    pen.text(text.substring(cut + 1), area.getX(), area.getY() - 9, room);
  }
}
