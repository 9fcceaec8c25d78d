package dev.faultline.reports;

import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogValue;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import org.jfree.chart.plot.XYPlot;

/** Charts several runs of a partitioned log: their counts over time, and their figures as bars. */
final class LogComparisonChart {
  /** Sizes in pixels. */
  private static final int LAG_HEIGHT = 180;

  private static final int COUNT_HEIGHT = 80;
  private static final int BAR_HEIGHT = 14;
  private static final int LABEL_WIDTH = 100;
  private static final int COLUMNS = 4;

  private final List<Subject> subjects;
  private final List<LogAnalysis> logs;
  private final List<SortedMap<KafkaMetric, LogValue>> values;
  private final LogPlots plots;

  /** Creates the chart for runs that are all of a partitioned log. */
  LogComparisonChart(List<Subject> subjects) {
    this.subjects = subjects;
    this.logs = subjects.stream().map(each -> each.result().log().orElseThrow()).toList();
    this.values = logs.stream().map(LogAnalysis::values).toList();
    this.plots = LogPlots.of(logs);
  }

  ChartWithHeight chart(String title, NodeNames names) {
    RunResult first = subjects.getFirst().result();
    ChartLayout layout =
        new ChartLayout(
            title,
            "seed " + first.seed(),
            RunAnnotations.ofLog(first, plots.scale(), names, List.of(), plots.scale().end()));
    List<ChartLayout.Panel> panels = new ArrayList<>();
    List<ChartLayout.Panel> bars = new ArrayList<>();
    List<KafkaMetric> shown = KafkaMetric.worthShowing(values);
    for (int from = 0; from < shown.size(); from += COLUMNS) {
      bars.add(bars(shown.subList(from, Math.min(shown.size(), from + COLUMNS))));
    }
    if (logs.stream().anyMatch(log -> !log.figures().groups().isEmpty())) {
      panels.add(LogPlots.heading("highest lag of a group"));
      panels.add(
          layout.marked(lines("records", log -> LogCurve.lag(log.figures().groups())), LAG_HEIGHT));
      panels.add(LogPlots.heading("partitions without an owner"));
      panels.add(layout.marked(lines("partitions", LogComparisonChart::unassigned), COUNT_HEIGHT));
    }
    panels.add(LogPlots.heading("partitions without a leader"));
    panels.add(layout.marked(lines("partitions", LogCurve::leaderless), COUNT_HEIGHT));
    return layout.stack(
        NumberFormats.count(logs.size(), "run"), bars, panels, ComparisonChart.legend(subjects));
  }

  private static LogCurve unassigned(LogAnalysis log) {
    return LogCurve.open(
        log.figures().groups().stream().flatMap(group -> group.unassigned().stream()));
  }

  private XYPlot lines(String label, Function<LogAnalysis, LogCurve> curve) {
    List<LogPlots.Line> lines = new ArrayList<>();
    for (LogAnalysis log : logs) {
      lines.add(
          new LogPlots.Line(
              curve.apply(log), log.end(), ComparisonChart.style(lines.size(), logs.size())));
    }
    return plots.lines(label, lines);
  }

  private ChartLayout.Panel bars(List<KafkaMetric> row) {
    XYPlot plot =
        PlotOverlayAnnotation.plot(
            1,
            List.of(),
            (g2, area) -> {
              double width = area.getWidth() / COLUMNS;
              for (int i = 0; i < row.size(); i++) {
                draw(
                    row.get(i),
                    g2,
                    new Rectangle2D.Double(
                        area.getX() + i * width, area.getY(), width, area.getHeight()));
              }
            });
    return new ChartLayout.Panel(plot, (logs.size() + 2) * BAR_HEIGHT);
  }

  private void draw(KafkaMetric measure, Graphics2D g2, Rectangle2D cell) {
    g2.setFont(ChartStyle.SUBTITLE_FONT);
    g2.setPaint(ChartStyle.BLACK);
    g2.drawString(measure.description(), (float) cell.getX(), (float) cell.getY() + BAR_HEIGHT);
    List<Optional<LogValue>> runs =
        values.stream().map(run -> Optional.ofNullable(run.get(measure))).toList();
    double most =
        (double)
            runs.stream()
                .flatMap(Optional::stream)
                .mapToLong(LogValue::amount)
                .reduce(1, Math::max);
    for (int i = 0; i < runs.size(); i++) {
      double share = runs.get(i).map(value -> value.amount() / most).orElse(0.0);
      double width = Math.max(1, share * (cell.getWidth() - LABEL_WIDTH));
      double top = cell.getY() + (i + 1.5) * BAR_HEIGHT;
      g2.setPaint(ComparisonChart.style(i, runs.size()).color());
      g2.fill(new Rectangle2D.Double(cell.getX(), top, width, BAR_HEIGHT - 3));
      String text = KafkaSummaryText.cell(measure, values.get(i));
      LogPlots.label(
          g2,
          new Rectangle2D.Double(cell.getX() + width, top, LABEL_WIDTH, BAR_HEIGHT - 3),
          List.of(text),
          ChartStyle.TEXT);
    }
  }
}
