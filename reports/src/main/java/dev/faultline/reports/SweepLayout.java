package dev.faultline.reports;

import java.awt.Graphics2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.PlotState;

/**
 * Lays out a sweep chart: the title and subtitle, the drawing, and a footnote.
 *
 * @param bottom the y coordinate at which the drawing ends; it starts at {@link #TOP}
 */
record SweepLayout(
    SweepView view, String title, String footnote, int bottom, Consumer<ChartPainter> drawing) {
  static final int LEFT = 28;
  static final int RIGHT = ChartStyle.WIDTH - ChartStyle.RIGHT;
  static final int WIDTH = RIGHT - LEFT;
  static final int TOP = 72;

  private static final int FOOT = 36;

  /** Returns the footnote for a latency chart. */
  static String latencyFootnote(SweepView view, String spread) {
    return "Percentiles are of all operations: one that failed counts as slower than any that succeeded. "
        + seedsFootnote(view, "Median", spread);
  }

  /**
   * Returns the footnote for a chart that shows both latency and availability. It says how each of
   * them is aggregated over seeds, since the two differ.
   */
  static String combinedFootnote(
      SweepView view, SweepMeasure latency, SweepMeasure availability, String spread) {
    String failed =
        latency.isScoped()
            ? "Unanswered operations count with the time they waited. "
            : "In percentiles a failed operation is the slowest. ";
    if (view.seeds() == 1) {
      return failed + seedsFootnote(view, "", spread);
    }
    return failed
        + "Of "
        + Units.count(view.seeds(), "seed")
        + ": "
        + latency.middle()
        + " latency, "
        + availability.middle()
        + " availability; "
        + spread
        + " cover all seeds.";
  }

  /** Returns the footnote for a latency chart beside a table of percentiles and availability. */
  static String rankingFootnote(SweepView view, SweepMeasure latency, String spread) {
    if (view.seeds() == 1) {
      return latencyFootnote(view, spread);
    }
    return "In percentiles a failed operation is the slowest. Of "
        + Units.count(view.seeds(), "seed")
        + ": "
        + (latency.isScoped() ? "the worst is plotted, and the table has " : "")
        + "median latency, mean availability; "
        + spread
        + " cover all seeds.";
  }

  static String seedsFootnote(SweepView view, String middle, String spread) {
    return view.seeds() == 1
        ? "One seed: small differences may be noise."
        : middle
            + " of "
            + Units.count(view.seeds(), "seed")
            + "; "
            + spread
            + " reach from the least to the greatest.";
  }

  int height() {
    return bottom + FOOT;
  }

  JFreeChart chart() {
    JFreeChart chart = new JFreeChart(null, null, new FullImagePlot(this), false);
    chart.setBackgroundPaint(ChartStyle.BACKGROUND);
    return chart;
  }

  private void draw(ChartPainter pen) {
    pen.in(ChartStyle.TITLE_FONT).in(ChartStyle.BLACK).text(title, LEFT, 24, WIDTH);
    String facts =
        Stream.concat(Stream.of(view.scenario()), view.facts().stream())
            .collect(Collectors.joining(Units.DOT));
    pen.in(ChartStyle.MUTED_TEXT).text(facts, LEFT, 48, WIDTH);
    drawing.accept(pen);
    pen.muted().text(footnote, LEFT, bottom + FOOT / 2.0, WIDTH);
  }

  /** JFreeChart cannot put tables beside plots, so this plot draws the whole image itself. */
  private static final class FullImagePlot extends Plot {
    private static final long serialVersionUID = 1;

    private final transient SweepLayout sheet;

    FullImagePlot(SweepLayout sheet) {
      this.sheet = sheet;
    }

    @Override
    public String getPlotType() {
      return "sweep";
    }

    @Override
    public void draw(
        Graphics2D g2, Rectangle2D area, Point2D anchor, PlotState parent, PlotRenderingInfo info) {
      sheet.draw(new ChartPainter(g2, ChartStyle.SUBTITLE_FONT, ChartStyle.TEXT));
    }
  }
}
