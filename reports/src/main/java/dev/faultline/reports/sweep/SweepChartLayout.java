package dev.faultline.reports.sweep;

import dev.faultline.reports.ChartHeading;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.values.NumberFormats;
import java.awt.Graphics2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.PlotState;

/** A sweep chart: title, subtitle, a drawing from {@link #TOP} to {@code bottom}, and footnote. */
record SweepChartLayout(
    SweepView view, String title, String footnote, int bottom, Consumer<ChartPainter> drawing) {
  static final int LEFT = 28;
  static final int RIGHT = ChartStyle.WIDTH - ChartStyle.RIGHT;
  static final int WIDTH = RIGHT - LEFT;
  static final int TOP = 72;

  private static final int FOOT = 36;
  private static final String FAILED_IS_SLOWEST =
      "In percentiles a failed operation is the slowest. ";

  static String latencyFootnote(SweepView view, String spread) {
    return "Percentiles are of all operations: one that failed counts as slower than any that succeeded. "
        + seedsFootnote(view, "Median", spread);
  }

  /** Returns a footnote that says how latency and availability are each aggregated over seeds. */
  static String combinedFootnote(
      SweepView view, SweepChartMetric latency, SweepChartMetric availability, String spread) {
    String failed =
        latency.isScoped()
            ? "Unanswered operations count with the time they waited. "
            : FAILED_IS_SLOWEST;
    if (view.seeds() == 1) {
      return failed + seedsFootnote(view, "", spread);
    }
    String statistics = latency.middle() + " latency, " + availability.middle() + " availability";
    return failed + overSeeds(view, statistics, spread);
  }

  /** Returns the footnote for a latency chart beside a table of percentiles and availability. */
  static String rankingFootnote(SweepView view, SweepChartMetric latency, String spread) {
    if (view.seeds() == 1) {
      return latencyFootnote(view, spread);
    }
    String worst = latency.isScoped() ? "the worst is plotted, and the table has " : "";
    return FAILED_IS_SLOWEST + overSeeds(view, worst + "median latency, mean availability", spread);
  }

  private static String overSeeds(SweepView view, String statistics, String spread) {
    String seeds = NumberFormats.count(view.seeds(), "seed");
    return "Of " + seeds + ": " + statistics + "; " + spread + " cover all seeds.";
  }

  static String seedsFootnote(SweepView view, String middle, String spread) {
    return view.seeds() == 1
        ? "One seed: small differences may be noise."
        : middle
            + " of "
            + NumberFormats.count(view.seeds(), "seed")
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
    pen.in(ChartStyle.TITLE_FONT).in(ChartStyle.BLACK).text(title, LEFT, 20, WIDTH);
    List<String> facts = Stream.concat(Stream.of(view.scenario()), view.facts().stream()).toList();
    int inFirstLine = facts.size();
    while (inFirstLine > 1
        && LabelTextFitter.width(
                ChartHeading.join(facts.subList(0, inFirstLine)), ChartStyle.SUBTITLE_FONT)
            > WIDTH) {
      inFirstLine--;
    }
    ChartPainter muted = pen.in(ChartStyle.MUTED_TEXT);
    muted.text(ChartHeading.join(facts.subList(0, inFirstLine)), LEFT, 42, WIDTH);
    if (inFirstLine < facts.size()) {
      muted.text(ChartHeading.join(facts.subList(inFirstLine, facts.size())), LEFT, 58, WIDTH);
    }
    drawing.accept(pen);
    pen.muted().text(footnote, LEFT, bottom + FOOT / 2.0, WIDTH);
  }

  /** JFreeChart cannot put tables beside plots, so this plot draws the whole image itself. */
  private static final class FullImagePlot extends Plot {

    private final SweepChartLayout layout;

    FullImagePlot(SweepChartLayout layout) {
      this.layout = layout;
    }

    @Override
    public String getPlotType() {
      return "sweep";
    }

    @Override
    public void draw(
        Graphics2D g2, Rectangle2D area, Point2D anchor, PlotState parent, PlotRenderingInfo info) {
      layout.draw(new ChartPainter(g2, ChartStyle.SUBTITLE_FONT, ChartStyle.TEXT));
    }
  }
}
