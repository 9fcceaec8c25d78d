package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.plot.XYPlot;

/** Draws {@link AnnotationLaneLayout} as a separate plot above the data plots. */
final class AnnotationLanesPlot {
  /** Height of one lane, pixels. */
  static final int LANE_HEIGHT = 17;

  private static final double BAR_HEIGHT = 13;

  /** The minimum height of a non-zero gauge value, so that it stays visible. */
  private static final double MIN_HEIGHT = 2;

  private static final BasicStroke DASHED =
      new BasicStroke(1f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10f, new float[] {3, 2}, 0);

  private AnnotationLanesPlot() {}

  static XYPlot of(AnnotationLaneLayout lanes) {
    List<AxisTicks.Tick> names = new ArrayList<>();
    for (int lane = 0; lane < lanes.count(); lane++) {
      names.add(
          new AxisTicks.Tick(lanes.count() - lanes.nameCentre(lane), lanes.names().get(lane)));
    }
    return PlotOverlayAnnotation.plot(lanes.count(), names, (g2, area) -> draw(g2, lanes, area));
  }

  private static void draw(Graphics2D g2, AnnotationLaneLayout lanes, Rectangle2D area) {
    double height = area.getHeight() / lanes.count();
    g2.setFont(ChartStyle.LANE_FONT);
    double top = area.getY() + (height - BAR_HEIGHT) / 2;
    for (AnnotationLaneLayout.Bar bar : lanes.bars()) {
      draw(g2, bar, area.getX(), top + bar.lane() * height);
    }
    for (AnnotationLaneLayout.Gauge gauge : lanes.gauges()) {
      double rest = gauge.isCompact() ? 0 : (AnnotationLaneLayout.LANES_PER_GAUGE - 1) * height;
      double y = top + gauge.lane() * height;
      draw(g2, gauge.curve(), area.getX(), y, BAR_HEIGHT + rest);
    }
    ChartPainter pen = new ChartPainter(g2, ChartStyle.LANE_FONT, ChartStyle.MUTED_TEXT);
    for (AnnotationLaneLayout.Caption caption : lanes.captions()) {
      pen.text(
          caption.text(),
          area.getX() + AnnotationLaneLayout.GAP,
          top + caption.lane() * height + BAR_HEIGHT / 2);
    }
  }

  /** Fills a gauge's curve as a single shape, because it may have a step for every pixel. */
  private static void draw(
      Graphics2D g2, GaugeSparkline curve, double left, double top, double height) {
    Path2D area = new Path2D.Double();
    for (GaugeSparkline.Step step : curve.steps()) {
      double high = Math.max(MIN_HEIGHT, step.height() * height);
      area.append(
          new Rectangle2D.Double(
              left + step.from(), top + height - high, step.to() - step.from(), high),
          false);
    }
    g2.setPaint(ChartStyle.GAUGE_AREA);
    g2.fill(area);
    g2.setPaint(ChartStyle.GRID);
    g2.fill(new Rectangle2D.Double(left, top + height, ChartStyle.PLOT_WIDTH, 1));
    if (!curve.line().isEmpty()) {
      drawLine(g2, curve.line(), left, top + height, height);
    }
  }

  private static void drawLine(
      Graphics2D g2, List<GaugeSparkline.Step> steps, double left, double bottom, double height) {
    Path2D line = new Path2D.Double();
    line.moveTo(left, bottom);
    for (GaugeSparkline.Step step : steps) {
      line.lineTo(left + step.from(), bottom - step.height() * height);
      line.lineTo(left + step.to(), bottom - step.height() * height);
    }
    g2.setPaint(ChartStyle.GAUGE_LINE);
    g2.setStroke(ChartStyle.HAIRLINE);
    g2.draw(line);
  }

  private static void draw(Graphics2D g2, AnnotationLaneLayout.Bar bar, double left, double top) {
    AnnotationLaneLayout.Span span = bar.span();
    // One pixel less separates consecutive bars.
    Rectangle2D box =
        new Rectangle2D.Double(left + span.from(), top, span.to() - span.from() - 1, BAR_HEIGHT);
    g2.setStroke(ChartStyle.HAIRLINE);
    switch (span.type()) {
      case FAULT -> fill(g2, box, ChartStyle.FAULT_BAR);
      case WARM_UP -> fill(g2, box, ChartStyle.WARM_UP_BAR);
      case RECOVERY -> fill(g2, box, ChartStyle.RECOVERY_BAR);
      case LEADER -> fill(g2, box, color(span, ChartStyle.LEADER_BAR, 50));
      case SECOND_LEADER, OUTAGE, PARTIAL_OUTAGE, LOSS ->
          fill(g2, box, color(span, ChartStyle.OUTAGE_BAR, 130));
      case NO_OUTAGE -> {}
      case VIOLATION -> fill(g2, box, ChartStyle.VERMILION);
      case SKIPPED_FAULT -> {
        g2.setStroke(DASHED);
        g2.setPaint(ChartStyle.FAULT_EDGE);
        g2.draw(box);
      }
    }
    if (!bar.text().isEmpty()) {
      g2.setPaint(
          span.type() == AnnotationLaneLayout.SpanType.VIOLATION
              ? ChartStyle.VERMILION_TEXT
              : ChartStyle.TEXT);
      g2.drawString(bar.text(), (float) (left + bar.textX()), (float) (top + BAR_HEIGHT - 3));
    }
  }

  /** A bar of a compared run has that run's colour. */
  private static Color color(AnnotationLaneLayout.Span span, Color usual, int alpha) {
    return span.run().isEmpty()
        ? usual
        : ChartStyle.translucent(ComparisonChart.color(span.run().getAsInt()), alpha);
  }

  private static void fill(Graphics2D g2, Rectangle2D box, Color color) {
    g2.setPaint(color);
    g2.fill(box);
  }
}
