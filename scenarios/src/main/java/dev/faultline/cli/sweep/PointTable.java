package dev.faultline.cli.sweep;

import dev.faultline.cli.terminal.Figures;
import dev.faultline.reports.SeedSpread;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table for people, with a point in each row: its name, its measures over the seeds, its checks.
 *
 * @param rows the headings first
 */
record PointTable(List<List<String>> rows) {
  /** Stands for a percentile that lies among the operations that did not succeed. */
  static final String FAILED = "failed";

  private static final List<String> MEASURES =
      List.of("p50", "p99", "p99.9", "available", "outages");
  private static final String NONE = "-";

  /** The lines, the best first; or the points of the only line. */
  static PointTable overview(SweepResult result) {
    Grid grid = result.sweep().grid();
    if (result.sweep().isOneLine()) {
      return of(result.lines().getFirst(), grid);
    }
    String names = grid.across().stream().map(grid::name).collect(Collectors.joining(", "));
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        row(
            result.focusName().map(at -> "at " + at).orElse(names),
            MEASURES,
            grid.along().isPresent() ? "all checks hold" : "checks"));
    for (Series line : result.ranking()) {
      PointResult point = result.focus(line);
      rows.add(
          row(
              line.name(),
              measures(point),
              grid.along().map(line::holding).orElseGet(point::checks)));
    }
    return new PointTable(rows);
  }

  /** The points of a line along an axis. */
  static PointTable of(Series line, Grid grid) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(grid.name(grid.along().orElseThrow()), MEASURES, "checks"));
    for (PointResult point : line.points()) {
      rows.add(row(point.point().values().getLast(), measures(point), point.checks()));
    }
    return new PointTable(rows);
  }

  private static List<String> row(String name, List<String> measures, String checks) {
    return Stream.of(List.of(name), measures, List.of(checks))
        .flatMap(List::stream)
        .map(cell -> cell.replaceAll("\\p{Cntrl}", " "))
        .toList();
  }

  private static List<String> measures(PointResult point) {
    if (!point.hasTraffic()) {
      return Collections.nCopies(MEASURES.size(), NONE);
    }
    return List.of(
        time(point.latency(50)),
        time(point.latency(99)),
        time(point.latency(99.9)),
        Figures.percent(point.availability().middle()),
        point.outage().high() == 0 ? NONE : time(point.outage()));
  }

  private static String time(SeedSpread nanos) {
    return Double.isFinite(nanos.middle()) ? Figures.duration(Math.round(nanos.middle())) : FAILED;
  }

  /** In columns for a terminal, measures to the right. */
  List<String> aligned() {
    int[] widths =
        IntStream.rangeClosed(0, MEASURES.size())
            .map(i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElseThrow())
            .toArray();
    return rows.stream().map(row -> aligned(row, widths)).toList();
  }

  private static String aligned(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      String room = " ".repeat(widths[i] - row.get(i).length());
      line.append(i == 0 ? row.get(i) + room : room + row.get(i)).append("  ");
    }
    return line + row.getLast();
  }
}
