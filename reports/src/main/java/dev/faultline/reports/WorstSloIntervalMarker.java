package dev.faultline.reports;

import dev.faultline.check.WorstSpan;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import java.awt.BasicStroke;
import java.awt.geom.Path2D;
import java.util.function.DoubleUnaryOperator;
import org.jfree.chart.LegendItem;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/** Marks the time interval in which an SLO gate measured its worst value, with a horizontal bar. */
final class WorstSloIntervalMarker {
  private static final float WIDTH = 3;
  private static final int END = 6;

  private WorstSloIntervalMarker() {}

  /** Adds the marker to a plot; {@code onAxis} converts the measured value to an axis value. */
  static void add(
      XYPlot plot,
      WorstSloGateMeasurement figure,
      TimeAxisScale scale,
      DoubleUnaryOperator onAxis) {
    WorstSpan span = figure.span();
    plot.addAnnotation(
        new PlotOverlayAnnotation((g2, area) -> {
          double value = onAxis.applyAsDouble(span.value());
          double y = plot.getRangeAxis().valueToJava2D(value, area, RectangleEdge.LEFT);
          double left = area.getX() + scale.pixel(span.from());
          double right = area.getX() + scale.pixel(span.to());
          Path2D bar = new Path2D.Double();
          bar.moveTo(left, y);
          bar.lineTo(right, y);
          for (double x : new double[] {left, right}) {
            bar.moveTo(x, y - END);
            bar.lineTo(x, y + END);
          }
          new ChartPainter(g2, ChartStyle.LABEL_FONT, ChartStyle.VERMILION_TEXT)
              .draw(bar, new BasicStroke(WIDTH));
        }),
        false);
  }

  static LegendItem legend() {
    return ChartLayout.line("worst span", ChartStyle.VERMILION_TEXT, WIDTH);
  }
}
