package dev.faultline.reports.plot;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** Draws each series as one step line with a value per time window, and a gap at each NaN. */
public final class StepRenderer extends WholeSeriesRenderer {

  private static final Color HALO = ChartStyle.translucent(ChartStyle.BACKGROUND, 190);

  /** A line's colour and width in pixels, and whether the area below it is tinted. */
  public record SeriesStyle(Color color, float width, boolean filled) {}

  private final List<SeriesStyle> styles;

  public StepRenderer(List<SeriesStyle> styles) {
    this.styles = styles;
  }

  /** Areas and the halos around lines are drawn in a first pass, so that they cover no line. */
  @Override
  public int getPassCount() {
    return 2;
  }

  @Override
  void draw(Graphics2D g2, Rectangle2D area, int series, double[] x, double[] y, int pass) {
    Path2D line = new Path2D.Float();
    Path2D below = new Path2D.Float();
    for (int i = 0; i < x.length; i++) {
      if (Double.isNaN(y[i])) {
        continue;
      }
      if (i == 0 || Double.isNaN(y[i - 1])) {
        line.moveTo(x[i], y[i]);
        below.moveTo(x[i], area.getMaxY());
      } else {
        line.lineTo(x[i], y[i]);
      }
      below.lineTo(x[i], y[i]);
      if (i + 1 == x.length || Double.isNaN(y[i + 1])) {
        below.lineTo(x[i], area.getMaxY());
        below.closePath();
      }
    }
    SeriesStyle style = styles.get(series);
    if (pass > 0) {
      stroke(g2, line, style.color(), style.width());
    } else if (style.filled()) {
      g2.setPaint(ChartStyle.translucent(style.color(), 48));
      g2.fill(below);
    } else {
      stroke(g2, line, HALO, style.width() + 2.4f);
    }
  }

  private static void stroke(Graphics2D g2, Path2D line, Color color, float width) {
    g2.setPaint(color);
    g2.setStroke(new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND));
    g2.draw(line);
  }
}
