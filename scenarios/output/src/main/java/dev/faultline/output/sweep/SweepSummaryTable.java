package dev.faultline.output.sweep;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.TabulatedMetrics;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A summary table of a sweep. The first row has the headings; each further row has a grid point's
 * name, its figures over all seeds, and its checks.
 */
record SweepSummaryTable(List<List<String>> rows) {
  /** The cell of a latency percentile that too few operations succeeded to reach. */
  static final String FAILED = "failed";

  /** Marks a point at which not all checks hold. */
  static final String MARK = "!";

  /** Marks a point at which the checks hold, but a fault never acted. */
  static final String UNTESTED = "?";

  private static final List<String> MEASURES =
      List.of("p50", "p99", "p99.9", "available", "outages");
  private static final String NONE = "-";

  private static final Column ERROR_BUDGET =
      new Column("error budget", point -> point.errorBudget().map(ErrorBudget.Usage::describe));

  private static final List<Column> IMPACT =
      List.of(
          new Column(
              "served",
              point ->
                  point
                      .harm()
                      .share()
                      .map(fraction -> NumberFormats.percent(fraction, Rounding.DOWN))),
          new Column("lost", point -> point.harm().lost().map(NumberFormats::count)),
          ERROR_BUDGET,
          new Column("twice", point -> point.harm().executedTwice().map(NumberFormats::count)),
          new Column("writes lost", point -> point.harm().writesLost().map(NumberFormats::count)),
          new Column(
              "detect",
              point -> Optional.of(point.harm().detect().describe(NumberFormats::duration))));

  private record Column(String heading, Function<PointResult, Optional<String>> cell) {
    static Column ofTimeTo(String verb) {
      return new Column(
          "time to " + verb,
          point -> Optional.of(point.timeTo(verb).describe(NumberFormats::duration)));
    }

    String of(PointResult point) {
      return cell.apply(point).orElse(NONE);
    }
  }

  /**
   * Returns the availability at every point, if the series are fault cases or run along replicas.
   */
  static Optional<SweepSummaryTable> cases(SweepResult result) {
    Grid grid = result.sweep().grid();
    boolean isSizing =
        grid.along().filter(Axis::isReplicas).isPresent() && !result.sweep().isOneLine();
    if (!grid.hasFaultCases() && !isSizing) {
      return Optional.empty();
    }
    Axis along = grid.along().orElseThrow();
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("available by " + grid.name(along), along.values(), "all checks hold"));
    for (Series line : result.lines()) {
      rows.add(
          row(
              line.name(),
              line.points().stream().map(SweepSummaryTable::cell).toList(),
              line.holding(along)));
    }
    return Optional.of(new SweepSummaryTable(rows));
  }

  private static String cell(PointResult point) {
    return (point.standing() == CheckStatus.HOLD ? "" : MARK + " ")
        + (point.holdsUntested() ? UNTESTED + " " : "")
        + (point.hasTraffic()
            ? NumberFormats.percent(point.availability().middle(), Rounding.DOWN)
            : NONE);
  }

  /**
   * Returns a row per series, the best first; a row per point if there is only one series; or the
   * worst fault case at each x-axis value.
   */
  static SweepSummaryTable overview(SweepResult result) {
    Grid grid = result.sweep().grid();
    if (result.sweep().isOneLine()) {
      return of(result.lines().getFirst(), grid);
    }
    if (grid.hasFaultCases()) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(row(grid.name(grid.along().orElseThrow()) + ", worst case", MEASURES, "checks"));
      overviewPoints(result)
          .forEach((name, point) -> rows.add(row(name, measures(point), point.checks())));
      return new SweepSummaryTable(rows);
    }
    String names = grid.across().stream().map(grid::name).collect(Collectors.joining(", "));
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        row(
            result
                .focusName()
                .map(at -> "at " + at)
                .orElse(grid.axes().isEmpty() ? "scenario" : names),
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
    return new SweepSummaryTable(rows);
  }

  /** Returns the fault impact of each overview point's worst seed; empty if none was measured. */
  static Optional<SweepSummaryTable> faultImpact(SweepResult result) {
    SequencedMap<String, PointResult> points = overviewPoints(result);
    if (points.values().stream().noneMatch(point -> point.harm().share().isPresent())) {
      return Optional.empty();
    }
    List<Column> columns =
        Stream.concat(IMPACT.stream(), result.faultTimeVerbs().stream().map(Column::ofTimeTo))
            .filter(column -> !points.values().stream().map(column::of).allMatch(NONE::equals))
            .toList();
    List<List<String>> rows = new ArrayList<>();
    List<String> headings = new ArrayList<>(columns.stream().map(Column::heading).toList());
    result
        .rows()
        .map(row -> row.run().measurements().word(MetricReportSection.Term.LOST_OPERATIONS))
        .distinct()
        .forEach(word -> Collections.replaceAll(headings, "lost", word));
    String title = result.sweep().seeds().count() > 1 ? "worst fault, any seed" : "worst fault";
    rows.add(row(title, headings, "recover"));
    points.forEach((name, point) ->
        rows.add(
            row(
                name,
                columns.stream().map(column -> column.of(point)).toList(),
                point.harm().recover().describe(NumberFormats::duration))));
    return Optional.of(new SweepSummaryTable(rows));
  }

  /**
   * Returns the worst fault's share of the error budget at every point, if {@link #faultImpact}
   * leaves out a point that used some.
   */
  static Optional<SweepSummaryTable> errorBudget(SweepResult result) {
    List<Point> shown = overviewPoints(result).values().stream().map(PointResult::point).toList();
    if (result
        .points()
        .filter(point -> point.errorBudget().filter(used -> used.operations() > 0).isPresent())
        .allMatch(point -> shown.contains(point.point()))) {
      return Optional.empty();
    }
    Grid grid = result.sweep().grid();
    Axis along = grid.along().orElseThrow();
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("error budget, by " + grid.name(along), along.values(), ""));
    for (Series line : result.lines()) {
      rows.add(row(line.name(), line.points().stream().map(ERROR_BUDGET::of).toList(), ""));
    }
    return Optional.of(new SweepSummaryTable(rows));
  }

  /**
   * Returns, for each overview point's worst seed, the worst figure of each gate with {@code
   * window} or {@code during}; empty without such gates.
   */
  static Optional<SweepSummaryTable> worstSpans(SweepResult result) {
    List<String> gates = result.gates().stream().map(SweepView.Gate::key).toList();
    if (gates.isEmpty()) {
      return Optional.empty();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("worst span", gates, ""));
    overviewPoints(result)
        .forEach((name, point) ->
            rows.add(
                row(
                    name,
                    gates.stream()
                        .map(gate ->
                            point.worst(gate).map(WorstSloGateMeasurement::value).orElse(NONE))
                        .toList(),
                    "")));
    return Optional.of(new SweepSummaryTable(rows));
  }

  /** Returns the tables of the values that sections list, with the highest of all seeds. */
  static List<SweepSummaryTable> sections(SweepResult result) {
    SequencedMap<String, PointResult> points = new LinkedHashMap<>();
    if (result.sweep().grid().hasFaultCases() && !result.sweep().isOneLine()) {
      // The worst case of the overview need not be the one that loses the most data.
      result
          .points()
          .forEach(point ->
              points.put(point.point().values().getLast() + ", " + result.lineName(point), point));
    } else {
      points.putAll(overviewPoints(result));
    }
    SequencedMap<String, List<Measurements>> seeds = new LinkedHashMap<>();
    points.forEach((name, point) ->
        seeds.put(name, point.runs().stream().map(RunSummary::measurements).toList()));
    SequencedMap<String, List<Metric>> tables = new LinkedHashMap<>();
    for (Metric metric :
        TabulatedMetrics.of(seeds.values().stream().flatMap(List::stream).toList())) {
      tables
          .computeIfAbsent(metric.alias().orElseThrow().table(), key -> new ArrayList<>())
          .add(metric);
    }
    return tables.entrySet().stream()
        .map(each -> worst(each.getKey(), each.getValue(), seeds))
        .toList();
  }

  private static SweepSummaryTable worst(
      String heading, List<Metric> metrics, SequencedMap<String, List<Measurements>> seeds) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(heading + ", worst seed", metrics.stream().map(Metric::key).toList(), ""));
    seeds.forEach((name, runs) ->
        rows.add(
            row(
                name,
                metrics.stream().map(each -> TabulatedMetrics.worst(each, runs)).toList(),
                "")));
    return new SweepSummaryTable(rows);
  }

  private static SequencedMap<String, PointResult> overviewPoints(SweepResult result) {
    SequencedMap<String, PointResult> points = new LinkedHashMap<>();
    if (result.sweep().isOneLine()) {
      result
          .lines()
          .getFirst()
          .points()
          .forEach(point -> points.put(point.point().values().getLast(), point));
    } else if (result.sweep().grid().hasFaultCases()) {
      for (PointResult point : result.worstCases().orElseThrow().points()) {
        points.put(point.point().values().getLast() + ", " + result.lineName(point), point);
      }
    } else {
      result.ranking().forEach(line -> points.put(line.name(), result.focus(line)));
    }
    return points;
  }

  /** Returns a row for each point of a series. */
  static SweepSummaryTable of(Series line, Grid grid) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(grid.name(grid.along().orElseThrow()), MEASURES, "checks"));
    for (PointResult point : line.points()) {
      rows.add(row(point.point().values().getLast(), measures(point), point.checks()));
    }
    return new SweepSummaryTable(rows);
  }

  static List<String> row(String name, List<String> measures, String last) {
    return Stream.of(List.of(name), measures, List.of(last))
        .flatMap(List::stream)
        .map(cell -> cell.replaceAll("\\p{Cntrl}", " "))
        .toList();
  }

  /** Returns the checks and measures of every point, by name. */
  static SequencedMap<String, String> figures(SweepResult result) {
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    result.points().forEach(point -> figures.put(prefix(point) + "checks", point.checks()));
    for (PointResult point : result.points().toList()) {
      List<String> measures = measures(point);
      for (int i = 0; i < MEASURES.size(); i++) {
        figures.put(prefix(point) + MEASURES.get(i), measures.get(i));
      }
    }
    return figures;
  }

  private static String prefix(PointResult point) {
    List<String> values = point.point().values();
    return values.isEmpty() ? "" : String.join(", ", values) + ": ";
  }

  private static List<String> measures(PointResult point) {
    if (!point.hasTraffic()) {
      return Collections.nCopies(MEASURES.size(), NONE);
    }
    return List.of(
        time(point.latency(50).middle()),
        time(point.latency(99).middle()),
        time(point.latency(99.9).middle()),
        NumberFormats.percent(point.availability().middle(), Rounding.DOWN),
        point.outage().high() == 0 ? NONE : point.outageExtent().describe());
  }

  static String time(double nanos) {
    return Double.isFinite(nanos) ? NumberFormats.duration(Math.round(nanos)) : FAILED;
  }

  /** Formats the rows for a terminal, with the figures right-aligned. */
  List<String> aligned() {
    int[] widths =
        IntStream.range(0, rows.getFirst().size() - 1)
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
    return (line + row.getLast()).stripTrailing();
  }
}
