package dev.faultline.reports;

import dev.faultline.figures.MetricReportSection;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.awt.AWTError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jfree.chart.JFreeChart;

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
    return write(result, scenario, ChartThresholds.NONE, NodeNames.NONE, directory);
  }

  /** Like {@link #write(RunResult, String, Path)}, with threshold lines and node display names. */
  public static List<Path> write(
      RunResult result, String scenario, ChartThresholds limits, NodeNames names, Path directory) {
    return write(
        files -> {
          draw("latency", LatencyChart.of(result, scenario, limits, names), scenario, files);
          draw(
              "availability",
              AvailabilityChart.of(result, scenario, limits, names),
              scenario,
              files);
          if (!result.readings().servers().isEmpty()) {
            draw("servers", new ServerLoadChart(result, scenario, names).chart(), scenario, files);
          }
          List<Subject> run = List.of(new Subject(scenario, result));
          for (MetricReportSection.Chart chart : result.measurements().charts(false)) {
            String title = ChartLayout.joinTitle(scenario, chart.finding());
            draw(
                chart.file(),
                MetricsChart.of(run, List.of(chart)).chart(title, names),
                scenario,
                files);
          }
          draw("figures", MetricsChart.of(run).chart(scenario, names), scenario, files);
        },
        directory);
  }

  /**
   * Writes {@code comparison.png} and {@code comparison.svg}: latency and availability over time
   * for several runs with the same faults. Runs with figures of their own add {@code
   * comparison-figures}, and the charts of their sections their files. Writes nothing if there is
   * nothing to draw.
   *
   * @param title what is compared
   * @param subjects 1 to {@link #MOST_COMPARED} runs, in order
   * @param directory created if it does not exist
   * @return the files, in the order above
   * @throws ReportException as for {@link #write(RunResult, String, Path)}
   */
  public static List<Path> compare(String title, List<Subject> subjects, Path directory) {
    return compare(title, subjects, ChartThresholds.NONE, NodeNames.NONE, directory);
  }

  /** Like {@link #compare(String, List, Path)}, with threshold lines and node display names. */
  public static List<Path> compare(
      String title,
      List<Subject> subjects,
      ChartThresholds limits,
      NodeNames names,
      Path directory) {
    return write(
        files -> {
          draw("comparison", ComparisonChart.of(title, subjects, limits, names), title, files);
          for (List<MetricReportSection.Chart> charts : sharedCharts(subjects)) {
            draw(
                charts.getFirst().file(),
                MetricsChart.of(subjects, charts).chart(title, names),
                title,
                files);
          }
          draw("comparison-figures", MetricsChart.of(subjects).chart(title, names), title, files);
        },
        directory);
  }

  /** Returns the comparison charts of sections that all runs have, each as a list by run. */
  private static List<List<MetricReportSection.Chart>> sharedCharts(List<Subject> runs) {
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

  private static void draw(
      String name, Optional<ChartWithHeight> chart, String title, Map<String, byte[]> files)
      throws IOException {
    if (chart.isPresent()) {
      draw(name, chart.get(), title, files);
    }
  }

  interface Drawing {
    /** Puts the content of each file into the map, keyed by file name. */
    void into(Map<String, byte[]> files) throws IOException;
  }

  static List<Path> write(Drawing drawing, Path directory) {
    requireFonts(Charts::measureText);
    Map<String, byte[]> files = contents(drawing);
    List<Path> written = new ArrayList<>();
    try {
      Files.createDirectories(directory);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        written.add(Files.write(directory.resolve(file.getKey()), file.getValue()));
      }
    } catch (IOException e) {
      throw new ReportException("the charts cannot be written to " + directory + ": " + e, e);
    }
    return List.copyOf(written);
  }

  /**
   * Throws a {@link ReportException} if the probe cannot use fonts. Many kinds of error are caught,
   * because the fonts, the library that finds them or the library that reads them may be missing.
   */
  static void requireFonts(Runnable probe) {
    try {
      probe.run();
    } catch (RuntimeException | LinkageError | InternalError | AWTError e) {
      throw new ReportException(
          "no charts: Java finds no fonts on this machine;"
              + " install fontconfig and a font, for example DejaVu",
          e);
    }
  }

  private static void measureText() {
    LabelTextFitter.width("text", ChartStyle.LABEL_FONT);
  }

  /** Returns the content of each file by its name, in drawing order. */
  private static Map<String, byte[]> contents(Drawing drawing) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    try {
      drawing.into(files);
    } catch (IOException | RuntimeException | LinkageError | InternalError | AWTError e) {
      // Errors are caught too: an incomplete AWT must not cost the user the verdict.
      throw new ReportException("no charts: drawing them failed with " + e, e);
    }
    return files;
  }

  private static void draw(
      String name, ChartWithHeight chart, String scenario, Map<String, byte[]> files)
      throws IOException {
    if (!chart.isEmpty()) {
      draw(name, chart, chart.height(), scenario, files);
    }
  }

  static void draw(
      String name, JFreeChart chart, int height, String scenario, Map<String, byte[]> files)
      throws IOException {
    files.put(name + ".png", ChartImage.png(chart, height));
    files.put(name + ".svg", ChartImage.svg(chart, scenario + ": " + name, height));
  }
}
