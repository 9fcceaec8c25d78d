package dev.faultline.reports.plot;

import dev.faultline.values.NumberFormats;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.axis.TickType;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.axis.ValueTick;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.TextAnchor;

/** Creates axes with explicit ticks, which use readable units and do not depend on the locale. */
public final class AxisTicks {
  /** A tick on an axis. An empty label makes it a minor tick, without a grid line. */
  public record Tick(double value, String label) {}

  private static final double LABEL_DISTANCE = 62;

  private AxisTicks() {}

  /** Returns the smallest round step (1, 2 or 5 × 10ⁿ) that gives at most this many intervals. */
  public static double step(double length, int most) {
    double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(length / most)));
    for (int factor : new int[] {1, 2, 5}) {
      if (length / (factor * power) <= most) {
        return factor * power;
      }
    }
    return 10 * power;
  }

  /** Returns round ticks from 0 up to {@code top}, with at most {@code most} intervals. */
  static List<Tick> upTo(double top, int most) {
    double step = step(top, most);
    List<Tick> ticks = new ArrayList<>();
    for (int i = 0; i * step <= top; i++) {
      ticks.add(new Tick(i * step, NumberFormats.plain(i * step)));
    }
    return ticks;
  }

  public static NumberAxis linear(String label, double from, double to, List<Tick> ticks) {
    return styled(new LinearAxis(label, ticks), from, to);
  }

  public static LogAxis logarithmic(String label, double from, double to, List<Tick> ticks) {
    return styled(new LogarithmicAxis(label, ticks), from, to);
  }

  private static <A extends ValueAxis> A styled(A axis, double from, double to) {
    axis.setRange(from, to);
    axis.setLabelFont(ChartStyle.LABEL_FONT);
    axis.setLabelPaint(ChartStyle.MUTED_TEXT);
    axis.setTickLabelFont(ChartStyle.LABEL_FONT);
    axis.setTickLabelPaint(ChartStyle.TEXT);
    axis.setAxisLinePaint(ChartStyle.AXIS);
    axis.setTickMarkPaint(ChartStyle.AXIS);
    axis.setMinorTickMarksVisible(true);
    axis.setMinorTickMarkOutsideLength(1.5f);
    return axis;
  }

  private static List<ValueTick> place(List<Tick> ticks, RectangleEdge edge) {
    TextAnchor anchor =
        RectangleEdge.isTopOrBottom(edge) ? TextAnchor.TOP_CENTER : TextAnchor.CENTER_RIGHT;
    List<ValueTick> placed = new ArrayList<>();
    for (Tick tick : ticks) {
      TickType type = tick.label().isEmpty() ? TickType.MINOR : TickType.MAJOR;
      placed.add(new NumberTick(type, tick.value(), tick.label(), anchor, TextAnchor.CENTER, 0.0));
    }
    return placed;
  }

  /**
   * Draws the rotated label of a left axis, at the same offset for all plots.
   *
   * <p>JFreeChart's own method uses {@link java.awt.font.TextLayout}, which costs 0.1 s in a cold
   * JVM.
   */
  private static void drawRotated(String label, Graphics2D g2, Rectangle2D dataArea) {
    double x = dataArea.getX() - LABEL_DISTANCE;
    double y = dataArea.getCenterY();
    AffineTransform upright = g2.getTransform();
    g2.setFont(ChartStyle.LABEL_FONT);
    g2.setPaint(ChartStyle.MUTED_TEXT);
    g2.rotate(-Math.PI / 2, x, y);
    double width = g2.getFontMetrics().getStringBounds(label, g2).getWidth();
    g2.drawString(label, (float) (x - width / 2), (float) y);
    g2.setTransform(upright);
  }

  private static final class LinearAxis extends NumberAxis {

    private final List<Tick> ticks;

    LinearAxis(String label, List<Tick> ticks) {
      super(label);
      this.ticks = ticks;
    }

    @Override
    @SuppressWarnings("rawtypes") // JFreeChart declares the raw list
    public List refreshTicks(Graphics2D g2, AxisState state, Rectangle2D area, RectangleEdge edge) {
      return place(ticks, edge);
    }

    @Override
    protected AxisState drawLabel(
        String label,
        Graphics2D g2,
        Rectangle2D plotArea,
        Rectangle2D dataArea,
        RectangleEdge edge,
        AxisState state) {
      if (edge != RectangleEdge.LEFT) {
        return super.drawLabel(label, g2, plotArea, dataArea, edge, state);
      }
      drawRotated(label, g2, dataArea);
      return state;
    }
  }

  private static final class LogarithmicAxis extends LogAxis {

    private final List<Tick> ticks;

    LogarithmicAxis(String label, List<Tick> ticks) {
      super(label);
      this.ticks = ticks;
    }

    @Override
    @SuppressWarnings("rawtypes") // JFreeChart declares the raw list
    public List refreshTicks(Graphics2D g2, AxisState state, Rectangle2D area, RectangleEdge edge) {
      return place(ticks, edge);
    }

    @Override
    protected AxisState drawLabel(
        String label,
        Graphics2D g2,
        Rectangle2D plotArea,
        Rectangle2D dataArea,
        RectangleEdge edge,
        AxisState state) {
      if (edge != RectangleEdge.LEFT) {
        return super.drawLabel(label, g2, plotArea, dataArea, edge, state);
      }
      drawRotated(label, g2, dataArea);
      return state;
    }
  }

  /** Returns an axis from 0 with some room above the highest rate. */
  public static NumberAxis rate(String name, double highest) {
    double top = 1.1 * (highest > 0 ? highest : 1);
    return linear(name, 0, top, upTo(top, 4));
  }
}
