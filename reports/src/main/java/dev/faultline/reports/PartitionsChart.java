package dev.faultline.reports;

import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.reports.PartitionLane.Health;
import dev.faultline.reports.PartitionLane.Segment;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;

/** Charts the leader and the in-sync replicas of each partition as a lane. */
record PartitionsChart(LogAnalysis log, LogPlots plots) {
  /** Sizes in pixels. A name is above its bars, because the axis has no room for it. */
  private static final int NAME_HEIGHT = 15;

  private static final int BAR_HEIGHT = 16;
  private static final int ROW_HEIGHT = NAME_HEIGHT + BAR_HEIGHT + 3;
  private static final int COUNT_HEIGHT = 80;

  ChartWithHeight chart(RunResult result, String scenario, NodeNames names) {
    ChartLayout layout =
        new ChartLayout(result, scenario, finding(), plots.annotations(result, names));
    LogSelection selection = new LogSelection(log);
    List<ChartLayout.Panel> panels = new ArrayList<>();
    if (selection.omitsPartitions()) {
      panels.add(LogPlots.heading("partitions without a leader, except internal ones"));
      panels.add(
          layout.marked(
              plots.area("partitions", LogCurve.leaderless(log), log.end(), ChartStyle.VERMILION),
              COUNT_HEIGHT));
    }
    List<PartitionLane> lanes = selection.lanes();
    panels.add(LogPlots.heading("leader and in-sync replicas (ISR)"));
    panels.add(layout.marked(plot(lanes), lanes.size() * ROW_HEIGHT));
    return layout.stack(
        selection.aboutLanes(),
        panels,
        List.of(
            ChartLayout.area("all in sync", color(Health.IN_SYNC)),
            ChartLayout.area("under-replicated", color(Health.UNDER_REPLICATED)),
            ChartLayout.area("below min ISR", color(Health.BELOW_MIN_ISR)),
            ChartLayout.area("no leader", color(Health.NO_LEADER))));
  }

  /** A loss comes first: an isolated leader loses records without any time being leaderless. */
  private String finding() {
    long lost = log.amount(KafkaMetric.LOST);
    return lost > 0
        ? KafkaSummaryText.words(log, KafkaMetric.LOST)
            + (lost == 1 ? " acknowledged record lost" : " acknowledged records lost")
        : KafkaMetric.LEADERLESS.description()
            + " is "
            + KafkaSummaryText.words(log, KafkaMetric.LEADERLESS);
  }

  private XYPlot plot(List<PartitionLane> lanes) {
    XYPlot plot =
        PlotOverlayAnnotation.plot(
            lanes.size(),
            List.of(),
            (g2, area) -> {
              double height = area.getHeight() / lanes.size();
              for (int row = 0; row < lanes.size(); row++) {
                double top = area.getY() + row * height;
                LogPlots.label(
                    g2,
                    new Rectangle2D.Double(area.getX(), top, area.getWidth(), NAME_HEIGHT),
                    List.of(fitted(lanes.get(row).name())),
                    ChartStyle.BLACK);
                draw(
                    lanes.get(row),
                    g2,
                    new Rectangle2D.Double(
                        area.getX(), top + NAME_HEIGHT, area.getWidth(), BAR_HEIGHT));
              }
            });
    // JFreeChart draws markers only for a plot that has a dataset and a renderer.
    plot.setDataset(new DefaultXYDataset());
    plot.setRenderer(new StepRenderer(List.of()));
    return plot;
  }

  /** Shortens the topic, and keeps the number that tells its partitions apart. */
  private static String fitted(String name) {
    int dash = name.lastIndexOf('-');
    String number = name.substring(dash);
    return LabelTextFitter.shorten(
            LabelTextFitter.printable(name.substring(0, dash)),
            ChartStyle.PLOT_WIDTH - 20,
            topic -> LabelTextFitter.width(topic + number, ChartStyle.LANE_FONT))
        + number;
  }

  /** Draws the worst states last, so that their neighbours do not cover short ones. */
  private void draw(PartitionLane lane, Graphics2D g2, Rectangle2D row) {
    long pixel = plots.scale().end() / ChartStyle.PLOT_WIDTH;
    lane.segments().stream()
        .filter(segment -> segment.from() < plots.scale().end())
        .sorted(Comparator.comparing(Segment::health).reversed())
        .forEachOrdered(segment -> {
          // The gap shows a change between two states of the same colour.
          Rectangle2D bar = plots.bar(row, segment.from(), segment.to() - pixel);
          g2.setPaint(color(segment.health()));
          g2.fill(bar);
          LogPlots.label(
              g2,
              bar,
              segment.labels(),
              segment.health() == Health.NO_LEADER ? ChartStyle.BACKGROUND : ChartStyle.BLACK);
        });
  }

  private static Color color(Health health) {
    return switch (health) {
      case NO_LEADER -> ChartStyle.VERMILION_TEXT;
      case BELOW_MIN_ISR -> ChartStyle.ORANGE;
      case UNDER_REPLICATED -> ChartStyle.GAUGE_AREA;
      case IN_SYNC -> ChartStyle.LEADER_BAR;
    };
  }
}
