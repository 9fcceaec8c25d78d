package dev.faultline.reports;

import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.Rebalance;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.plot.XYPlot;

/** Charts the lag, the rebalances and the unassigned partitions of consumer groups. */
record ConsumersChart(LogAnalysis log, LogPlots plots) {
  /** Heights in pixels; the groups share the first. */
  private static final int LAG_HEIGHT = 280;

  private static final int MIN_LAG_HEIGHT = 100;
  private static final int UNASSIGNED_HEIGHT = 64;

  ChartWithHeight chart(RunResult result, String scenario, NodeNames names) {
    ChartLayout layout =
        new ChartLayout(result, scenario, finding(log), plots.annotations(result, names));
    LogSelection selection = new LogSelection(log);
    List<GroupFigures> groups = selection.groups();
    List<ChartLayout.Panel> panels = new ArrayList<>();
    for (GroupFigures group : groups) {
      panels.add(LogPlots.heading(heading(group)));
      XYPlot lag =
          plots.area("lag (records)", LogCurve.lag(List.of(group)), log.end(), ChartStyle.BLUE);
      panels.add(layout.marked(lag, Math.max(MIN_LAG_HEIGHT, LAG_HEIGHT / groups.size())));
      XYPlot rebalances =
          PlotOverlayAnnotation.plot(
              1,
              List.of(new AxisTicks.Tick(0.5, "rebalances")),
              (g2, area) -> draw(group.rebalances(), g2, area));
      panels.add(new ChartLayout.Panel(rebalances, LanesPlot.LANE_HEIGHT));
      XYPlot unassigned =
          plots.area(
              "unassigned",
              LogCurve.open(group.unassigned().stream()),
              log.end(),
              ChartStyle.ORANGE);
      panels.add(layout.marked(unassigned, UNASSIGNED_HEIGHT));
    }
    return layout.stack(
        selection.aboutGroups(),
        panels,
        List.of(
            ChartLayout.line("lag", ChartStyle.BLUE, 2),
            ChartLayout.area("rebalance", ChartStyle.PURPLE),
            ChartLayout.line("partitions without an owner", ChartStyle.ORANGE, 2)));
  }

  private static String finding(LogAnalysis part) {
    return "longest stall "
        + KafkaSummaryText.words(part, KafkaMetric.STALL)
        + ", peak lag "
        + KafkaSummaryText.words(part, KafkaMetric.LAG);
  }

  private String heading(GroupFigures group) {
    return String.join(
        ChartStyle.DOT,
        "group " + group.name(),
        group.protocol(),
        NumberFormats.count(group.partitions(), "partition"),
        finding(log.ofGroup(group.name())));
  }

  private void draw(List<Rebalance> all, Graphics2D g2, Rectangle2D area) {
    for (int i = 0; i < all.size(); i++) {
      Rebalance rebalance = all.get(i);
      g2.setPaint(ChartStyle.PURPLE);
      g2.fill(plots.bar(area, rebalance.from(), rebalance.to()));
      // Most rebalances are too short for their label, which may extend to the next one.
      long next = i + 1 < all.size() ? all.get(i + 1).from() : log.end();
      LogPlots.label(
          g2,
          plots.bar(area, rebalance.from(), next),
          List.of(rebalance.reason()),
          ChartStyle.BLACK);
    }
  }
}
