package dev.faultline.reports;

import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import java.awt.BasicStroke;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/** Draws thresholds across a plot as dashed lines with their labels. */
final class ThresholdLinePainter {
  private static final BasicStroke DASHED =
      new BasicStroke(1.4f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, new float[] {7, 4}, 0);
  private static final int LABEL_HEIGHT = 14;
  private static final int PADDING = 4;

  private ThresholdLinePainter() {}

  /** Adds the lines on top of the data; {@code onAxis} converts a limit to an axis value. */
  static void add(XYPlot plot, List<ChartThresholds.Line> lines, DoubleUnaryOperator onAxis) {
    if (!lines.isEmpty()) {
      plot.addAnnotation(
          new PlotOverlayAnnotation((g2, area) -> draw(g2, area, plot, lines, onAxis)), false);
    }
  }

  private static void draw(
      Graphics2D g2,
      Rectangle2D area,
      XYPlot plot,
      List<ChartThresholds.Line> lines,
      DoubleUnaryOperator onAxis) {
    ChartPainter pen = new ChartPainter(g2, ChartStyle.LABEL_FONT, ChartStyle.VERMILION_TEXT);
    double[] heights =
        lines.stream()
            .mapToDouble(line -> onAxis.applyAsDouble(line.value()))
            .map(value -> plot.getRangeAxis().valueToJava2D(value, area, RectangleEdge.LEFT))
            .toArray();
    for (double y : heights) {
      pen.draw(new Line2D.Double(area.getX(), y, area.getMaxX(), y), DASHED);
    }
    // Labels go side by side, so that those of close limits do not overlap.
    double left = area.getX() + PADDING;
    for (int i = 0; i < heights.length; i++) {
      String label = lines.get(i).label();
      double above = heights[i] - LABEL_HEIGHT - 1;
      double top = above >= area.getY() ? above : heights[i] + 2;
      double width = pen.width(label) + 2 * PADDING;
      pen.in(ChartStyle.translucent(ChartStyle.BACKGROUND, 220))
          .box(left, top, width, LABEL_HEIGHT);
      pen.text(label, left + PADDING, top + LABEL_HEIGHT / 2.0);
      left += width + PADDING;
    }
  }
}
