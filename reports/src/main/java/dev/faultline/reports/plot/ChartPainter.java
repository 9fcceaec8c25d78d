package dev.faultline.reports.plot;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;

/** Draws text, lines and shapes at pixel positions. Text is centred vertically. */
public record ChartPainter(Graphics2D g2, Font font, Color color) {
  private static final BasicStroke DASHED =
      new BasicStroke(1, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, new float[] {5, 4}, 0);

  public ChartPainter in(Color other) {
    return new ChartPainter(g2, font, other);
  }

  public ChartPainter in(Font other) {
    return new ChartPainter(g2, other, color);
  }

  public ChartPainter muted() {
    return new ChartPainter(g2, ChartStyle.LABEL_FONT, ChartStyle.MUTED_TEXT);
  }

  public ChartPainter bold() {
    return in(font.deriveFont(Font.BOLD));
  }

  public double width(String text) {
    return LabelTextFitter.width(text, font);
  }

  public void text(String text, double left, double y) {
    if (!text.isEmpty()) {
      g2.setFont(font);
      g2.setPaint(color);
      g2.drawString(
          LabelTextFitter.printable(text),
          (float) left,
          (float) Math.rint(y + 0.36 * font.getSize()));
    }
  }

  /** Draws text, shortened in the middle if it is too wide. */
  public void text(String text, double left, double y, double room) {
    text(LabelTextFitter.shortenInMiddle(text, room, this::width), left, y);
  }

  public void centred(String text, double x, double y) {
    text(text, x - width(text) / 2, y);
  }

  public void before(String text, double right, double y) {
    text(text, right - width(text), y);
  }

  public void rule(double x1, double y1, double x2, double y2) {
    draw(new Line2D.Double(x1, y1, x2, y2), ChartStyle.HAIRLINE);
  }

  public void dashes(double x1, double y1, double x2, double y2) {
    draw(new Line2D.Double(x1, y1, x2, y2), DASHED);
  }

  public void box(double left, double top, double width, double height) {
    fill(new Rectangle2D.Double(left, top, width, height));
  }

  public void fill(Shape shape) {
    g2.setPaint(color);
    g2.fill(shape);
  }

  public void draw(Shape shape, BasicStroke stroke) {
    g2.setPaint(color);
    g2.setStroke(stroke);
    g2.draw(shape);
  }
}
