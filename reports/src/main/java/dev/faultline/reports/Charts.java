package dev.faultline.reports;

import dev.faultline.figures.MetricReportSection;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.reports.plot.ReportException;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Draws the charts of a single run or of a comparison of runs. Works without a display. */
public final class Charts {
  /** The most runs in one comparison, limited by the colour-blind-safe palette. */
  public static final int MOST_COMPARED = ComparisonChart.MAX_RUNS;

  private Charts() {}

  /**
   * Writes {@code latency.png}, {@code latency.svg}, {@code availability.png} and {@code
   * availability.svg}, and {@code servers.png} and {@code servers.svg} if servers have workers. A
   * system's own panels add {@code figures}, and the charts of its sections their files. Existing
   * files are replaced. For a run without operations, the first two charts show only the lanes of
   * faults, leaders and gauges, and are omitted if there are none. The same result gives the same
   * bytes on the same machine.
   *
   * @param scenario the scenario's name, for the title
   * @param directory created if it does not exist
   * @return the files, in the order above
   * @throws ReportException if a chart cannot be drawn or written; no file was touched unless
   *     writing itself failed
   */
  public static List<Path> write(RunResult result, String scenario, Path directory) {
    try (ParallelTasks tasks = new ParallelTasks()) {
      return start(result, ChartContext.of(scenario), tasks).write(directory);
    }
  }

  /** Starts drawing the charts of a run, so that the caller can do other work in the meantime. */
  public static ChartFiles start(RunResult result, ChartContext context, ParallelTasks tasks) {
    return new ChartFiles(
        context.name(),
        tasks,
        files -> {
          files.add("latency", LatencyChart.of(result, context));
          files.add("availability", AvailabilityChart.of(result, context));
          if (!result.readings().servers().isEmpty()) {
            files.add("servers", new ServerLoadChart(result, context).chart());
          }
          List<ComparedRun> run = List.of(new ComparedRun(context.name(), result));
          for (MetricReportSection.Chart chart : result.measurements().charts(false)) {
            String title = ChartLayout.joinTitle(context.name(), chart.finding());
            files.add(chart.file(), MetricsChart.of(run, List.of(chart)).chart(title, context));
          }
          files.add("figures", MetricsChart.of(run).chart(context.name(), context));
        });
  }

  /**
   * Writes {@code comparison.png} and {@code comparison.svg}: latency and availability over time
   * for several runs with the same fault rules. Runs with figures of their own add {@code
   * comparison-figures}, and the charts of their sections their files. Writes nothing if there is
   * nothing to draw.
   *
   * @param title what is compared
   * @param subjects 1 to {@link #MOST_COMPARED} runs, in order
   * @param directory created if it does not exist
   * @return the files, in the order above
   * @throws ReportException as for {@link #write(RunResult, String, Path)}
   */
  public static List<Path> compare(String title, List<ComparedRun> subjects, Path directory) {
    try (ParallelTasks tasks = new ParallelTasks()) {
      return startComparison(subjects, Optional.empty(), ChartContext.of(title), tasks)
          .write(directory);
    }
  }

  /**
   * Like {@link #start}, for the charts of a comparison.
   *
   * @param conclusion the title; charts rank no runs themselves
   */
  public static ChartFiles startComparison(
      List<ComparedRun> subjects,
      Optional<String> conclusion,
      ChartContext context,
      ParallelTasks tasks) {
    return new ChartFiles(
        context.name(),
        tasks,
        files -> {
          files.add("comparison", ComparisonChart.of(subjects, conclusion, context));
          for (List<MetricReportSection.Chart> charts : sharedCharts(subjects)) {
            files.add(
                charts.getFirst().file(),
                MetricsChart.of(subjects, charts).chart(context.name(), context));
          }
          files.add("comparison-figures", MetricsChart.of(subjects).chart(context.name(), context));
        });
  }

  /** Returns the comparison charts of sections that all runs have, each as a list by run. */
  private static List<List<MetricReportSection.Chart>> sharedCharts(List<ComparedRun> runs) {
    return runs.stream()
        .flatMap(run -> run.result().measurements().charts(true).stream())
        .collect(
            Collectors.groupingBy(
                MetricReportSection.Chart::file, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(charts -> charts.size() == runs.size())
        .toList();
  }
}
