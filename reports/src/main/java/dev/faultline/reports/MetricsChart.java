package dev.faultline.reports;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jfree.chart.ui.RectangleEdge;

/** Charts the panels that a system's meters produced, in one run or in several compared runs. */
final class MetricsChart {
  /** Heights in pixels; the runs share that of a timeline. */
  private static final int TIMELINE_HEIGHT = 420;

  private static final int MIN_TIMELINE_HEIGHT = 200;
  private static final int SERIES_HEIGHT = 120;
  private static final int SINGLE_SERIES_HEIGHT = 240;
  private static final int CURVE_HEIGHT = 300;
  private static final int BARS_HEIGHT = 160;
  private static final int ROW_HEIGHT = 14;
  private static final int COLUMNS = 4;

  /** A time series with more lines gets a plot for each run, instead of one for each line. */
  private static final int MAX_OVERLAID = 3;

  private final List<ComparedRun> runs;

  /** The panels of each run. */
  private final List<ChartPanelPreparer> panels;

  /** The metrics that a comparison shows as bars. */
  private final List<Metric> figures;

  private final TimeAxisScale scale;

  private MetricsChart(
      List<ComparedRun> runs, List<ChartPanelPreparer> panels, List<Metric> figures, long until) {
    this.runs = runs;
    this.panels = panels;
    this.figures = figures;
    this.scale = TimeAxisScale.until(until);
  }

  /** Returns the chart of the values and panels that are in no section. */
  static MetricsChart of(List<ComparedRun> runs) {
    return new MetricsChart(
        runs,
        runs.stream().map(run -> ChartPanelPreparer.of(run.result())).toList(),
        runs.size() > 1 ? MetricSpreadOverSeeds.worthShowing(measurements(runs)) : List.of(),
        runs.stream().mapToLong(run -> visibleEnd(run.result())).max().orElse(0));
  }

  /** Returns the chart of a section, given for each run. */
  static MetricsChart of(List<ComparedRun> runs, List<MetricReportSection.Chart> charts) {
    return new MetricsChart(
        runs,
        charts.stream().map(chart -> new ChartPanelPreparer(chart.panels())).toList(),
        runs.size() > 1 ? TabulatedMetrics.of(measurements(runs)) : List.of(),
        charts.stream().mapToLong(MetricReportSection.Chart::until).max().orElse(0));
  }

  /** Returns the chart; empty if there is nothing to draw. */
  public Optional<ChartWithHeight> chart(String title, ChartContext context) {
    if (figures.isEmpty() && panels.stream().allMatch(each -> each.all().isEmpty())) {
      return Optional.empty();
    }
    RunResult first = runs.getFirst().result();
    NodeNames names = context.names();
    List<Violation> violations =
        first.violations().stream().filter(each -> each.time() <= scale.end()).toList();
    RunAnnotations annotations =
        isComparison()
            ? RunAnnotations.ofPanels(first, scale, names, List.of(), scale.end())
            : RunAnnotations.ofPanels(first, scale, names, violations, first.end());
    // The legend names all runs, which would not fit in the heading.
    ChartHeading heading =
        isComparison()
            ? ChartHeading.of(runs, "Compared with " + runs.getFirst().name(), context)
            : ChartHeading.of(first, title, context);
    ChartLayout layout = new ChartLayout(heading, annotations);
    List<ChartLayout.Panel> above = new ArrayList<>(figureBars());
    byTitle(ChartPanelPreparer::curves)
        .forEach((name, curves) ->
            above.addAll(
                titled(
                    name,
                    CURVE_HEIGHT,
                    CurvePlot.AXIS_HEIGHT,
                    new CurvePlot(curves, run -> new LineStyle(run, color(run)))::draw)));
    byTitle(ChartPanelPreparer::bars)
        .forEach((name, bars) ->
            above.addAll(
                titled(
                    name,
                    BARS_HEIGHT,
                    GroupedBarPlot.AXIS_HEIGHT,
                    new GroupedBarPlot(bars, this::color)::draw)));
    Map<String, SortedMap<Integer, Panel.TimeSeries>> allSeries =
        byTitle(ChartPanelPreparer::series);
    boolean isAlone = allSeries.size() == 1 && !isComparison();
    TimeSeriesPanels plots =
        new TimeSeriesPanels(layout, scale, isAlone ? SINGLE_SERIES_HEIGHT : SERIES_HEIGHT);
    List<ChartLayout.Panel> below = new ArrayList<>();
    allSeries.forEach((name, series) -> below.addAll(series(name, series, plots)));
    byTitle(ChartPanelPreparer::timelines)
        .forEach((name, lanes) -> below.addAll(timelines(name, lanes, plots)));
    if (above.isEmpty() && below.isEmpty()) {
      return Optional.empty();
    }
    if (!isComparison()) {
      return Optional.of(layout.stack("", above, below, List.of()));
    }
    ChartWithHeight chart =
        layout.stack(
            NumberFormats.count(runs.size(), "run"), above, below, ComparisonChart.legend(runs));
    // The image is tall, and only their colours name the runs of the first bars.
    chart.getLegend().setPosition(RectangleEdge.TOP);
    return Optional.of(chart);
  }

  /**
   * Shows all intervals and faults, and for time series the fault phase, but no idle time after
   * them.
   */
  private static long visibleEnd(RunResult result) {
    ChartPanelPreparer panels = ChartPanelPreparer.of(result);
    boolean onlyIntervals = panels.series().isEmpty() && !panels.timelines().isEmpty();
    long lastFault = result.faults().stream().mapToLong(FaultSpan::from).max().orElse(0);
    long last =
        panels.timelines().stream()
            .flatMap(each -> each.intervals().stream())
            .mapToLong(Panel.Interval::to)
            .reduce(onlyIntervals ? lastFault + 1 : result.duration(), Math::max);
    return Math.min(result.end(), last + last / 50);
  }

  private boolean isComparison() {
    return runs.size() > 1;
  }

  private Color color(int run) {
    return ComparisonChart.style(run, runs.size()).color();
  }

  private static List<Measurements> measurements(List<ComparedRun> runs) {
    return runs.stream().map(run -> run.result().measurements()).toList();
  }

  /** Groups the panels of one type by their title, and then by the index of their run. */
  private <P extends Panel> Map<String, SortedMap<Integer, P>> byTitle(
      Function<ChartPanelPreparer, List<P>> type) {
    Map<String, SortedMap<Integer, P>> groups = new LinkedHashMap<>();
    for (int run = 0; run < runs.size(); run++) {
      for (P panel : type.apply(panels.get(run))) {
        groups.computeIfAbsent(panel.title(), title -> new TreeMap<>()).put(run, panel);
      }
    }
    return groups;
  }

  private List<ChartLayout.Panel> figureBars() {
    List<Measurements> measured = measurements(runs); // another thread draws the panels
    List<ChartLayout.Panel> rows = new ArrayList<>();
    for (int from = 0; from < figures.size(); from += COLUMNS) {
      List<Metric> row = figures.subList(from, Math.min(figures.size(), from + COLUMNS));
      rows.add(
          PlotOverlayAnnotation.panel(
              (runs.size() + 2) * ROW_HEIGHT,
              (pen, area) -> drawFigures(row, measured, pen, area)));
    }
    return rows;
  }

  private void drawFigures(
      List<Metric> row, List<Measurements> measured, ChartPainter pen, Rectangle2D area) {
    double width = area.getWidth() / COLUMNS;
    for (Metric figure : row) {
      List<MetricSpreadOverSeeds> values =
          measured.stream().map(run -> MetricSpreadOverSeeds.of(figure, List.of(run))).toList();
      new MetricBarChart(values, this::color)
          .draw(
              pen,
              new Rectangle2D.Double(
                  area.getX() + row.indexOf(figure) * width,
                  area.getY() + 1.5 * ROW_HEIGHT,
                  width,
                  runs.size() * ROW_HEIGHT));
    }
  }

  private static List<ChartLayout.Panel> titled(
      String title, int height, int axisHeight, BiConsumer<ChartPainter, Rectangle2D> plot) {
    return List.of(
        TimeSeriesPanels.heading(title),
        PlotOverlayAnnotation.panel(
            height,
            (pen, area) ->
                plot.accept(
                    pen,
                    new Rectangle2D.Double(
                        area.getX(),
                        area.getY() + 6,
                        area.getWidth(),
                        area.getHeight() - axisHeight - 6))));
  }

  private List<ChartLayout.Panel> series(
      String title, SortedMap<Integer, Panel.TimeSeries> byRun, TimeSeriesPanels plots) {
    MetricAxis axis = MetricAxis.ofSeries(List.copyOf(byRun.values()));
    Map<String, List<TimeSeriesPanels.Steps>> byLine = new LinkedHashMap<>();
    byRun.forEach((run, series) -> {
      for (Panel.Line line : series.lines()) {
        byLine
            .computeIfAbsent(line.name(), name -> new ArrayList<>())
            .add(
                new TimeSeriesPanels.Steps(
                    line, end(run), ComparisonChart.style(run, runs.size())));
      }
    });
    List<ChartLayout.Panel> drawn = new ArrayList<>();
    if (isComparison() && byLine.size() <= MAX_OVERLAID) {
      byLine.forEach((name, lines) -> {
        drawn.add(
            TimeSeriesPanels.heading(title.contains(name) ? title : title + ChartStyle.DOT + name));
        drawn.add(plots.overlay(lines, axis.unit()));
      });
    } else {
      byRun.forEach(
          (run, series) -> drawn.addAll(plots.series(ofRun(title, run), series, axis, end(run))));
    }
    return drawn;
  }

  private List<ChartLayout.Panel> timelines(
      String title, SortedMap<Integer, Panel.Timeline> byRun, TimeSeriesPanels plots) {
    List<String> kinds =
        byRun.values().stream().flatMap(each -> each.kinds().stream()).distinct().toList();
    List<ChartLayout.Panel> drawn = new ArrayList<>();
    byRun.forEach((run, timeline) ->
        drawn.addAll(
            plots.timeline(
                ofRun(title, run),
                timeline,
                kinds,
                Math.max(MIN_TIMELINE_HEIGHT, TIMELINE_HEIGHT / byRun.size()))));
    return drawn;
  }

  private long end(int run) {
    return runs.get(run).result().end();
  }

  private String ofRun(String title, int run) {
    return isComparison() ? title + ChartStyle.DOT + runs.get(run).name() : title;
  }
}
