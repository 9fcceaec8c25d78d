package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.StepRenderer;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.BiConsumer;
import org.jfree.chart.annotations.AbstractXYAnnotation;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;

/** A JFreeChart annotation that lets a callback draw into the plot area. */
final class PlotOverlayAnnotation extends AbstractXYAnnotation {

  private final BiConsumer<Graphics2D, Rectangle2D> drawing;

  PlotOverlayAnnotation(BiConsumer<Graphics2D, Rectangle2D> drawing) {
    this.drawing = drawing;
  }

  /** Returns a plot with named rows that contains only a custom drawing. */
  public static XYPlot plot(
      int rows, List<AxisTicks.Tick> names, BiConsumer<Graphics2D, Rectangle2D> drawing) {
    NumberAxis axis = AxisTicks.linear("", 0, rows, names);
    axis.setTickLabelFont(ChartStyle.LANE_FONT);
    axis.setTickLabelPaint(ChartStyle.MUTED_TEXT);
    axis.setTickMarksVisible(false);
    axis.setMinorTickMarksVisible(false);
    axis.setAxisLineVisible(false);
    XYPlot plot = new XYPlot(null, null, axis, null);
    ChartLayout.clear(plot);
    plot.setRangeGridlinesVisible(false);
    plot.addAnnotation(new PlotOverlayAnnotation(drawing), false);
    return plot;
  }

  @Override
  public void draw(
      Graphics2D g2,
      XYPlot plot,
      Rectangle2D area,
      ValueAxis time,
      ValueAxis rows,
      int rendererIndex,
      PlotRenderingInfo info) {
    drawing.accept(g2, area);
  }

  /** Returns a panel with a custom drawing, which may put labels into the margins. */
  public static ChartLayout.Panel panel(int height, BiConsumer<ChartPainter, Rectangle2D> drawing) {
    XYPlot plot =
        plot(
            1,
            List.of(),
            (g2, area) -> {
              Shape clip = g2.getClip();
              g2.setClip(null);
              drawing.accept(new ChartPainter(g2, ChartStyle.SUBTITLE_FONT, ChartStyle.TEXT), area);
              g2.setClip(clip);
            });
    // JFreeChart draws the bands of faults only into a plot that has a renderer and a dataset.
    plot.setDataset(new DefaultXYDataset());
    plot.setRenderer(new StepRenderer(List.of()));
    return new ChartLayout.Panel(plot, height);
  }
}
