package dev.faultline.reports.sweep;

import dev.faultline.reports.SweepView;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.reports.plot.ReportException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Draws the charts of a sweep. Works without a display. */
public final class SweepCharts {
  /** The most lines in a chart, so that they stay distinguishable and their legend fits. */
  public static final int MOST_LINES = 12;

  /** The names of all charts that a sweep may have; the first shows the main result. */
  public static final List<String> NAMES =
      List.of(
          "sweep",
          "latency",
          "distribution",
          "availability",
          "goodput",
          "servers",
          "curves",
          "figures");

  private SweepCharts() {}

  /**
   * Writes each chart that has data, as PNG and SVG.
   *
   * @return the names of the written charts
   * @throws ReportException if they cannot be drawn or written
   */
  public static List<String> write(SweepView view, Path directory) {
    return write(view, SweepMetricValues.NONE, directory);
  }

  /** Like {@link #write(SweepView, Path)}, with the charts of a system's own figures and curves. */
  public static List<String> write(SweepView view, SweepMetricValues figures, Path directory) {
    Map<String, SweepChartLayout> layouts = new LinkedHashMap<>();
    try (ParallelTasks tasks = new ParallelTasks()) {
      new ChartFiles(
              view.scenario(),
              tasks,
              files -> {
                // Layout measures text, so it must run after the check for fonts.
                layouts.putAll(layouts(view));
                SweepMetricCharts own = new SweepMetricCharts(view, figures);
                own.curves().ifPresent(layout -> layouts.put("curves", layout));
                own.figures().ifPresent(layout -> layouts.put("figures", layout));
                layouts.forEach((name, each) -> files.add(name, each.chart(), each.height()));
              })
          .write(directory);
    }
    return NAMES.stream().filter(layouts::containsKey).toList();
  }

  private static Map<String, SweepChartLayout> layouts(SweepView view) {
    Map<String, SweepChartLayout> layouts = new LinkedHashMap<>();
    if (view.compared().isEmpty()) {
      return layouts;
    }
    SweepBarCharts bars = new SweepBarCharts(view);
    Optional<SweepLineCharts> lines = view.along().map(along -> new SweepLineCharts(view, along));
    layouts.put(
        "sweep",
        view.cases()
            .map(cases -> new SweepFaultCaseGrid(view, view.along().orElseThrow(), cases).layout())
            .or(() -> lines.map(SweepLineCharts::overview))
            .orElseGet(bars::ranking));
    lines.ifPresent(each -> layouts.put("latency", each.latency()));
    layouts.put("distribution", new SweepLatencyPercentileChart(view).layout());
    layouts.put(
        "availability",
        lines
            .filter(SweepLineCharts::differInAvailability)
            .map(SweepLineCharts::availability)
            .orElseGet(bars::availability));
    if (view.compared().stream().anyMatch(entry -> entry.load().isPresent())) {
      layouts.put("servers", new SweepServerLoadChart(view).layout());
    }
    if (view.compared().stream().anyMatch(entry -> entry.flow().isPresent())) {
      layouts.put("goodput", new SweepGoodputChart(view).layout());
    }
    return layouts;
  }
}
