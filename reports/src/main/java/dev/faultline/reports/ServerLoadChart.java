package dev.faultline.reports;

import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.work.ServerLoad;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jfree.chart.plot.XYPlot;

/** Charts queue length, utilisation and request rate over time, per group and per server. */
final class ServerLoadChart {
  private static final int MAX_ROWS = 100;

  /** The maximum heights of a row and of a map, in pixels. */
  private static final int ROW_HEIGHT = 22;

  private static final int MAP_HEIGHT = 200;

  private final RunResult result;
  private final ChartLayout layout;
  private final List<ChartLayout.Panel> panels = new ArrayList<>();

  /** Creates the chart for a run, whose servers must have workers. */
  ServerLoadChart(RunResult result, ChartContext context) {
    TimeAxisScale scale = TimeAxisScale.until(result.measured());
    this.result = result;
    this.layout =
        new ChartLayout(
            result,
            context,
            finding(result),
            RunAnnotations.ofGroups(result, scale, context.names()));
    List<HeatGrid> grids = HeatGrid.worthShowing(result, MAX_ROWS);
    int leastMap =
        (layout.minHeight() - layout.heightOfStack(List.of())) / grids.size() - HeatMap.KEY_HEIGHT;
    for (HeatGrid grid : grids) {
      HeatMap map = new HeatMap(grid, HeatScale.of(List.of(grid)));
      int rows = grid.rows().size();
      int height =
          rows * Math.max(Math.ceilDiv(leastMap, rows), Math.min(ROW_HEIGHT, MAP_HEIGHT / rows));
      XYPlot heading =
          PlotOverlayAnnotation.plot(1, List.of(), (g2, area) -> drawHeading(map, g2, area));
      panels.add(new ChartLayout.Panel(heading, HeatMap.KEY_HEIGHT + 2));
      panels.add(new ChartLayout.Panel(map.plot(height, scale.end()), height));
    }
  }

  public ChartWithHeight chart() {
    return layout.stack(numbers(), panels);
  }

  private static String finding(RunResult result) {
    if (result.endedInWarmUp()) {
      return ChartLayout.UNMEASURED;
    }
    ServerLoad all = ServerLoad.together("", result.readings().servers());
    double up = LoadMeasure.shareUp(all, result);
    double busy = up == 0 ? 0 : Math.min(1, all.utilisation() / up);
    return "servers are "
        + LoadMeasure.UTILISATION.print(busy)
        + (up < 1 ? " busy while up, " : " busy, ")
        + saturatedSince(all, result)
            .filter(any -> busy < LoadMeasure.SATURATED)
            .map(time -> "saturated from " + NumberFormats.since(time) + " on, ")
            .orElse("")
        + (all.longestQueue() == 0
            ? "no request waits"
            : "the longest queue is " + NumberFormats.count(all.longestQueue()));
  }

  /** Returns since when no server was idle, if that holds for the last tenth of the run or more. */
  private static Optional<Long> saturatedSince(ServerLoad all, RunResult result) {
    List<ServerLoad.Slice> slices = all.overTime();
    int first = slices.size();
    while (first > 0 && slices.get(first - 1).utilisation() >= LoadMeasure.SATURATED) {
      first--;
    }
    return 10 * (slices.size() - first) >= Math.max(1, slices.size())
        ? Optional.of(first * result.readings().period().window())
        : Optional.empty();
  }

  private static void drawHeading(HeatMap map, Graphics2D g2, Rectangle2D area) {
    g2.setFont(ChartStyle.SUBTITLE_FONT);
    g2.setPaint(ChartStyle.BLACK);
    g2.drawString(map.caption(), (float) area.getX(), (float) area.getMaxY() - 3);
    map.drawKey(g2, area.getMaxX() - HeatMap.KEY_WIDTH, area.getMaxY() - HeatMap.KEY_HEIGHT);
  }

  private String numbers() {
    if (result.endedInWarmUp()) {
      return ChartLayout.UNMEASURED;
    }
    List<ServerLoad> servers = result.readings().servers();
    ServerLoad all = ServerLoad.together("", servers);
    return String.join(
        ChartStyle.DOT,
        NumberFormats.count(servers.size(), "server"),
        "utilisation "
            + LoadMeasure.UTILISATION.print(all.utilisation())
            + (LoadMeasure.shareUp(all, result) < 1 ? " with downtime as idle" : ""),
        "mean queue " + LoadMeasure.QUEUE.print(all.meanQueue()),
        "longest " + NumberFormats.count(all.longestQueue()),
        "values of "
            + NumberFormats.scaledDuration(result.readings().period().window())
            + " windows");
  }
}
