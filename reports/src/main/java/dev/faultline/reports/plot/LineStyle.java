package dev.faultline.reports.plot;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** A line's colour, symbol and dashes; there are too few colour-blind-safe colours alone. */
public record LineStyle(int number, Color color) {
  public static final int SAMPLE_WIDTH = 38;

  private static final List<Color> COLORS =
      List.of(
          ChartStyle.BLUE,
          ChartStyle.ORANGE,
          ChartStyle.PURPLE,
          ChartStyle.GREEN,
          ChartStyle.BLACK,
          ChartStyle.VERMILION,
          ChartStyle.SKY_BLUE);

  public LineStyle(int number) {
    this(number, COLORS.get(number % COLORS.size()));
  }

  public BasicStroke stroke() {
    float[] dashes = number < COLORS.size() ? null : new float[] {6, 3};
    return new BasicStroke(2, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0);
  }

  public void symbol(ChartPainter pen, double x, double y, boolean filled) {
    Shape shape =
        switch (number % 5) {
          case 0 -> new Ellipse2D.Double(x - 3.8, y - 3.8, 7.6, 7.6);
          case 1 -> new Rectangle2D.Double(x - 3.3, y - 3.3, 6.6, 6.6);
          case 2 -> polygon(x, y, 3, -5);
          case 3 -> polygon(x, y, 4, 4.7);
          default -> polygon(x, y, 3, 5);
        };
    pen.in(filled ? color() : ChartStyle.BACKGROUND).fill(shape);
    pen.in(color()).draw(shape, new BasicStroke(1.4f));
  }

  /** Draws a legend entry: a sample of the line, and its name. */
  public void label(ChartPainter pen, String name, double left, double y, double room) {
    pen.in(color()).draw(new Line2D.Double(left, y, left + 32, y), stroke());
    symbol(pen, left + 16, y, true);
    pen.text(name, left + SAMPLE_WIDTH, y, room - SAMPLE_WIDTH);
  }

  private static Shape polygon(double x, double y, int corners, double radius) {
    Path2D path = new Path2D.Double();
    path.moveTo(x, y + radius);
    for (int i = 1; i < corners; i++) {
      double angle = 2 * Math.PI * i / corners;
      path.lineTo(x + radius * StrictMath.sin(angle), y + radius * StrictMath.cos(angle));
    }
    path.closePath();
    return path;
  }
}
