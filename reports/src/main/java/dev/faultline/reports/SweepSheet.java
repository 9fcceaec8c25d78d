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
 * What all charts of a sweep share: a title and the facts above a drawing, a footnote below.
 *
 * @param bottom where the drawing ends, which begins at {@link #TOP}; pixels
 */
record SweepSheet(
    SweepView view, String title, String footnote, int bottom, Consumer<Pen> drawing) {
  static final int LEFT = 28;
  static final int RIGHT = Style.WIDTH - Style.RIGHT;
  static final int WIDTH = RIGHT - LEFT;
  static final int TOP = 72;

  private static final int FOOT = 36;

  /** The footnote of a chart of latency. */
  static String aboutLatency(SweepView view, String spread) {
    return "Percentiles are of all operations: one that failed counts as slower than any that succeeded. "
        + aboutSeeds(view, "Median", spread);
  }

  /** The footnote of a chart of latency beside availability, which sum up seeds differently. */
  static String about(
      SweepView view, SweepMeasure latency, SweepMeasure availability, String spread) {
    String failed =
        latency.isScoped()
            ? "Unanswered operations count with the time they waited. "
            : "In percentiles a failed operation is the slowest. ";
    if (view.seeds() == 1) {
      return failed + aboutSeeds(view, "", spread);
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

  /** The footnote of a chart of latency beside a table of percentiles and availability. */
  static String aboutRanking(SweepView view, SweepMeasure latency, String spread) {
    if (view.seeds() == 1) {
      return aboutLatency(view, spread);
    }
    return "In percentiles a failed operation is the slowest. Of "
        + Units.count(view.seeds(), "seed")
        + ": "
        + (latency.isScoped() ? "the worst is plotted, and the table has " : "")
        + "median latency, mean availability; "
        + spread
        + " cover all seeds.";
  }

  static String aboutSeeds(SweepView view, String middle, String spread) {
    return view.seeds() == 1
        ? "One seed: small differences may be luck."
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
    JFreeChart chart = new JFreeChart(null, null, new Whole(this), false);
    chart.setBackgroundPaint(Style.PAPER);
    return chart;
  }

  private void draw(Pen pen) {
    pen.in(Style.TITLE_FONT).in(Style.BLACK).text(title, LEFT, 24, WIDTH);
    String facts =
        Stream.concat(Stream.of(view.scenario()), view.facts().stream())
            .collect(Collectors.joining(Units.DOT));
    pen.in(Style.QUIET_TEXT).text(facts, LEFT, 48, WIDTH);
    drawing.accept(pen);
    pen.quiet().text(footnote, LEFT, bottom + FOOT / 2.0, WIDTH);
  }

  /** Tables beside plots are beyond the layouts of JFreeChart, so a sheet places all by itself. */
  private static final class Whole extends Plot {
    private static final long serialVersionUID = 1;

    private final transient SweepSheet sheet;

    Whole(SweepSheet sheet) {
      this.sheet = sheet;
    }

    @Override
    public String getPlotType() {
      return "sweep";
    }

    @Override
    public void draw(
        Graphics2D g2, Rectangle2D area, Point2D anchor, PlotState parent, PlotRenderingInfo info) {
      sheet.draw(new Pen(g2, Style.SUBTITLE_FONT, Style.TEXT));
    }
  }
}
