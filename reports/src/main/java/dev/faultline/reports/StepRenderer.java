package dev.faultline.reports;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.AbstractXYItemRenderer;
import org.jfree.chart.renderer.xy.XYItemRendererState;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.XYDataset;

/**
 * Draws a step line with one value per window, and a gap where the value is {@code NaN}. Each
 * series is one path.
 */
final class StepRenderer extends AbstractXYItemRenderer {
  private static final long serialVersionUID = 1;
  private static final Color HALO = ChartStyle.translucent(ChartStyle.BACKGROUND, 190);

  /**
   * The style of one series.
   *
   * @param width the line width, in pixels
   * @param filled whether the area below the line is tinted
   */
  record SeriesStyle(Color color, float width, boolean filled) {}

  private final transient List<SeriesStyle> styles;

  StepRenderer(List<SeriesStyle> styles) {
    this.styles = styles;
  }

  /**
   * Returns 2, the number of drawing passes. The first pass draws the filled areas and the halos
   * around lines, so that these cover no other line.
   */
  @Override
  public int getPassCount() {
    return 2;
  }

  @Override
  public XYItemRendererState initialise(
      Graphics2D g2, Rectangle2D area, XYPlot plot, XYDataset dataset, PlotRenderingInfo info) {
    State state = new State(info);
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
    State steps = (State) state;
    if (item == 0) {
      steps.begin();
    }
    double y = dataset.getYValue(series, item);
    if (Double.isNaN(y)) {
      steps.endSegment(area.getMaxY());
    } else {
      steps.to(
          time.valueToJava2D(dataset.getXValue(series, item), area, RectangleEdge.BOTTOM),
          value.valueToJava2D(y, area, RectangleEdge.LEFT),
          area.getMaxY());
    }
    if (item == dataset.getItemCount(series) - 1) {
      steps.endSegment(area.getMaxY());
      if (pass == 0) {
        steps.prepare(g2, styles.get(series));
      } else {
        steps.draw(g2, styles.get(series));
      }
    }
  }

  private static final class State extends XYItemRendererState {
    private Path2D line = new Path2D.Float();
    private Path2D below = new Path2D.Float();
    private boolean inSegment;
    private double lastX;

    State(PlotRenderingInfo info) {
      super(info);
    }

    void begin() {
      line = new Path2D.Float();
      below = new Path2D.Float();
      inSegment = false;
    }

    void to(double x, double y, double bottom) {
      if (inSegment) {
        line.lineTo(x, y);
      } else {
        line.moveTo(x, y);
        below.moveTo(x, bottom);
        inSegment = true;
      }
      below.lineTo(x, y);
      lastX = x;
    }

    void endSegment(double bottom) {
      if (inSegment) {
        below.lineTo(lastX, bottom);
        below.closePath();
        inSegment = false;
      }
    }

    void prepare(Graphics2D g2, SeriesStyle style) {
      if (style.filled()) {
        g2.setPaint(ChartStyle.translucent(style.color(), 48));
        g2.fill(below);
      } else {
        g2.setPaint(HALO);
        g2.setStroke(stroke(style.width() + 2.4f));
        g2.draw(line);
      }
    }

    void draw(Graphics2D g2, SeriesStyle style) {
      g2.setPaint(style.color());
      g2.setStroke(stroke(style.width()));
      g2.draw(line);
    }

    private static BasicStroke stroke(float width) {
      return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND);
    }
  }
}
