package dev.faultline.reports;

import dev.faultline.check.Violation;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.PartitionSpan;
import dev.faultline.partitioned.LogFigures.Rebalance;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;

/** Builds the plots that the charts of a partitioned log share. */
record LogPlots(TimeScale scale) {
  private static final int MAX_TICKS = 3;

  /** A curve of a run that ended at {@code end}. */
  record Line(LogCurve curve, long end, StepRenderer.SeriesStyle style) {}

  /** Chooses a time axis that shows what the figures cite, but not a long idle recovery phase. */
  static LogPlots of(List<LogAnalysis> runs) {
    return new LogPlots(
        TimeScale.until(runs.stream().mapToLong(LogPlots::visibleEnd).max().orElse(0)));
  }

  private static long visibleEnd(LogAnalysis log) {
    long last = log.faultsEnd();
    for (GroupFigures group : log.figures().groups()) {
      last = Math.max(last, group.peakLag().time());
      last = log.rebalances(group).stream().mapToLong(Rebalance::to).reduce(last, Math::max);
    }
    last =
        Stream.concat(log.leaderless().stream(), log.stalls().stream())
            .mapToLong(PartitionSpan::to)
            .reduce(last, Math::max);
    return Math.min(log.end(), last + last / 10);
  }

  /** Returns the faults and violations, without the controller's leaders, which would confuse. */
  RunAnnotations annotations(RunResult result, NodeNames names) {
    List<Violation> visible =
        result.violations().stream().filter(each -> each.time() <= scale.end()).toList();
    return RunAnnotations.ofLog(result, scale, names, visible, result.end());
  }

  XYPlot area(String label, LogCurve curve, long end, Color color) {
    return lines(
        label, List.of(new Line(curve, end, new StepRenderer.SeriesStyle(color, 1.5f, true))));
  }

  XYPlot lines(String label, List<Line> lines) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    lines.forEach(line -> dataset.addSeries(dataset.getSeriesCount(), steps(line)));
    long peak = lines.stream().mapToLong(line -> line.curve().peak()).reduce(1, Math::max);
    List<AxisTicks.Tick> ticks = AxisTicks.upTo((double) peak, (int) Math.min(peak, MAX_TICKS));
    XYPlot plot =
        new XYPlot(
            dataset,
            null,
            AxisTicks.linear(label, 0, 1.08 * (double) peak, ticks),
            new StepRenderer(lines.stream().map(Line::style).toList()));
    ChartLayout.clear(plot);
    plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    return plot;
  }

  private double[][] steps(Line line) {
    long end = Math.min(line.end(), scale.end());
    List<Long> times =
        new ArrayList<>(line.curve().changes().subMap(0L, false, end, false).keySet());
    times.addFirst(0L);
    times.add(end);
    double[][] points = new double[2][2 * (times.size() - 1)];
    for (int i = 0; i < points[0].length; i++) {
      points[0][i] = scale.at(times.get((i + 1) / 2));
      points[1][i] = (double) line.curve().at(times.get(i / 2));
    }
    return points;
  }

  /** Returns a line of text that introduces the plots below it. */
  static ChartLayout.Panel heading(String text) {
    String fitted =
        LabelTextFitter.shorten(
            LabelTextFitter.printable(text),
            ChartStyle.PLOT_WIDTH,
            each -> LabelTextFitter.width(each, ChartStyle.SUBTITLE_FONT));
    XYPlot plot =
        PlotOverlayAnnotation.plot(
            1,
            List.of(),
            (g2, area) -> {
              g2.setFont(ChartStyle.SUBTITLE_FONT);
              g2.setPaint(ChartStyle.BLACK);
              g2.drawString(fitted, (float) area.getX(), (float) area.getMaxY() - 3);
            });
    return new ChartLayout.Panel(plot, 20);
  }

  /** Returns the part of an area that an interval covers; it is wide enough to be seen. */
  Rectangle2D bar(Rectangle2D area, long from, long to) {
    double stretch = area.getWidth() / ChartStyle.PLOT_WIDTH;
    double width = Math.max(2, stretch * (scale.pixel(to) - scale.pixel(from)));
    return new Rectangle2D.Double(
        area.getX() + stretch * scale.pixel(from), area.getY(), width, area.getHeight());
  }

  /** Draws the first of the labels that fits into the room. */
  static void label(Graphics2D g2, Rectangle2D room, List<String> labels, Color color) {
    g2.setFont(ChartStyle.LANE_FONT);
    g2.setPaint(color);
    labels.stream()
        .map(LabelTextFitter::printable)
        .filter(text -> LabelTextFitter.width(text, ChartStyle.LANE_FONT) + 7 <= room.getWidth())
        .findFirst()
        .ifPresent(
            text -> g2.drawString(text, (float) room.getX() + 5, (float) room.getCenterY() + 3.5f));
  }
}
