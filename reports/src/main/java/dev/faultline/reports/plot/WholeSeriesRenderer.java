package dev.faultline.reports.plot;

import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.AbstractXYItemRenderer;
import org.jfree.chart.renderer.xy.XYItemRendererState;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.XYDataset;

/** A JFreeChart renderer that draws each series at once instead of point by point. */
abstract class WholeSeriesRenderer extends AbstractXYItemRenderer {
  /** Draws a series whose points are given in pixels; y is NaN where the value is. */
  abstract void draw(Graphics2D g2, Rectangle2D area, int series, double[] x, double[] y, int pass);

  @Override
  public XYItemRendererState initialise(
      Graphics2D g2, Rectangle2D area, XYPlot plot, XYDataset dataset, PlotRenderingInfo info) {
    XYItemRendererState state = new XYItemRendererState(info);
    state.setProcessVisibleItemsOnly(false);
    return state;
  }

  @Override
  public void drawItem(
      Graphics2D g2,
      XYItemRendererState state,
      Rectangle2D area,
      PlotRenderingInfo info,
      XYPlot plot,
      ValueAxis time,
      ValueAxis value,
      XYDataset dataset,
      int series,
      int item,
      CrosshairState crosshair,
      int pass) {
    if (item == 0) {
      double[] x = new double[dataset.getItemCount(series)];
      double[] y = new double[x.length];
      for (int i = 0; i < x.length; i++) {
        x[i] = time.valueToJava2D(dataset.getXValue(series, i), area, RectangleEdge.BOTTOM);
        y[i] = value.valueToJava2D(dataset.getYValue(series, i), area, RectangleEdge.LEFT);
      }
      draw(g2, area, series, x, y, pass);
    }
  }
}
