package dev.faultline.reports;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Draws the charts of a sweep. Works without a display. */
public final class SweepCharts {
  /**
   * The maximum number of lines in a chart, so that they stay distinguishable and their legend fits
   * beside it.
   */
  public static final int MOST_LINES = 12;

  /** The names of all charts that a sweep may have; the first shows the main result. */
  public static final List<String> NAMES =
      List.of("sweep", "latency", "distribution", "availability", "goodput", "servers");

  private SweepCharts() {}

  /**
   * Writes each chart that has data, as PNG and SVG.
   *
   * @return the names of the written charts
   * @throws ReportException if they cannot be drawn or written
   */
  public static List<String> write(SweepView view, Path directory) {
    Map<String, SweepLayout> sheets = new LinkedHashMap<>();
    Charts.write(
        files -> {
          // Layout measures text, so it must run after the check for fonts.
          sheets.putAll(sheets(view));
          for (Map.Entry<String, SweepLayout> sheet : sheets.entrySet()) {
            Charts.draw(
                sheet.getKey(),
                sheet.getValue().chart(),
                sheet.getValue().height(),
                view.scenario(),
                files);
          }
        },
        directory);
    return NAMES.stream().filter(sheets::containsKey).toList();
  }

  private static Map<String, SweepLayout> sheets(SweepView view) {
    Map<String, SweepLayout> sheets = new LinkedHashMap<>();
    if (view.compared().isEmpty()) {
      return sheets;
    }
    SweepBars bars = new SweepBars(view);
    Optional<SweepLines> lines = view.along().map(along -> new SweepLines(view, along));
    sheets.put("sweep", lines.map(SweepLines::overview).orElseGet(bars::ranking));
    lines.ifPresent(each -> sheets.put("latency", each.latency()));
    sheets.put("distribution", new SweepLatencyPercentileChart(view).sheet());
    sheets.put(
        "availability",
        lines
            .filter(SweepLines::differInAvailability)
            .map(SweepLines::availability)
            .orElseGet(bars::availability));
    if (view.compared().stream().anyMatch(entry -> entry.load().isPresent())) {
      sheets.put("servers", new SweepServerLoadChart(view).sheet());
    }
    if (view.compared().stream().anyMatch(entry -> entry.flow().isPresent())) {
      sheets.put("goodput", new SweepGoodputChart(view).sheet());
    }
    return sheets;
  }
}
