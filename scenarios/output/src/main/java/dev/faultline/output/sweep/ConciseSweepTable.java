package dev.faultline.output.sweep;

import dev.faultline.comparison.RankedFigure;
import dev.faultline.output.terminal.GateLimit;
import dev.faultline.output.terminal.Rows;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one table of a sweep's default output: where the checks hold, and the figures that decide.
 */
final class ConciseSweepTable {
  private static final String NONE = "-";
  private static final String LIMIT = "limit";

  /**
   * A figure of the points.
   *
   * @param check the name of the gate on it
   * @param limit empty if it has none
   */
  private record Column(
      String heading, String check, String limit, Function<PointResult, String> value) {
    String of(PointResult point) {
      return point.hasTraffic() ? value.apply(point) : NONE;
    }
  }

  private final SweepResult result;
  private final Grid grid;
  private final List<GateLimit> limits;
  private final List<Column> shown = new ArrayList<>();
  private final SweepSummaryTable table;

  /** Creates the table, which prefers the figure that the conclusion names. */
  ConciseSweepTable(SweepResult result, Optional<RankedFigure> named) {
    this.result = result;
    this.grid = result.sweep().grid();
    this.limits = GateLimit.common(result.sweep().points().stream().map(Point::scenario).toList());
    this.table = choose(named);
  }

  SweepSummaryTable table() {
    return table;
  }

  /** Returns whether the table has a row for each line and a column for each value. */
  boolean isMatrix() {
    return grid.along().isPresent() && !result.sweep().isOneLine();
  }

  /** Returns a table that ends with a row for each of these points, whatever its width. */
  SweepSummaryTable ofPoints(List<PointResult> points) {
    shown.clear();
    chooseColumns(points);
    String heading = grid.axes().stream().map(grid::name).collect(Collectors.joining(", "));
    return rows(
        heading,
        points,
        point ->
            grid.axes().isEmpty()
                ? result.sweep().name()
                : String.join(", ", point.point().values()),
        check -> true);
  }

  /** Returns whether the table shows the value and the limit of a gate. */
  boolean shows(String check) {
    return shown.stream().anyMatch(each -> each.check().equals(check) && !each.limit().isEmpty());
  }

  boolean showsLatency() {
    return shown.stream().anyMatch(column -> List.of("p50", "p99").contains(column.heading()));
  }

  /** Explains the cells that do not explain themselves. */
  List<String> legend() {
    List<String> legend = new ArrayList<>();
    if (hasCell(cell -> cell.endsWith(SweepSummaryTable.FAILED))) {
      legend.add("percentiles count failed operations as the slowest; \"failed\" falls among them");
    } else if (showsLatency()
        && result.rows().anyMatch(row -> row.run().succeeded() < row.run().due())) {
      legend.add("percentiles count failed operations as the slowest");
    }
    if (isMatrix() && shown.size() == 1) {
      Set<String> others =
          result
              .rows()
              .flatMap(row -> row.run().failed().stream())
              .filter(RunSummary::isCheck)
              .filter(check -> !check.equals(shown.getFirst().check()))
              .collect(Collectors.toCollection(TreeSet::new));
      if (!others.isEmpty()) {
        legend.add(
            "✗ also marks a point that fails "
                + AbbreviatedLists.inLine(List.copyOf(others), 2, check -> check));
      }
    }
    if (hasCell(cell -> cell.endsWith("%)"))) {
      legend.add("an outage's % is the share of the load it hit");
    }
    if (hasCell(cell -> cell.equals("?") || cell.startsWith("? "))) {
      legend.add("?: undecided, unfinished, or a fault never acted");
    }
    return legend;
  }

  private boolean hasCell(Predicate<String> test) {
    return table.rows().stream().skip(1).flatMap(row -> row.stream().skip(1)).anyMatch(test);
  }

  private SweepSummaryTable choose(Optional<RankedFigure> named) {
    if (result.sweep().isOneLine()) {
      return byPoint(
          grid.name(grid.along().orElseThrow()),
          result.lines().getFirst().points(),
          point -> point.point().values().getLast());
    }
    if (grid.along().isEmpty()) {
      return byPoint(
          "",
          lines().stream().map(result::focus).toList(),
          point -> grid.axes().isEmpty() ? result.sweep().name() : result.lineName(point));
    }
    Column deciding = named.map(this::column).orElseGet(this::deciding);
    SweepSummaryTable withValues =
        matrix(
            deciding.heading()
                + (deciding.limit().isEmpty() ? "" : " (limit " + deciding.limit() + ")"),
            point -> mark(point) + " " + deciding.of(point));
    if (fits(withValues) && result.points().anyMatch(PointResult::hasTraffic)) {
      shown.add(deciding);
      return withValues;
    }
    SweepSummaryTable marks = matrix("checks", ConciseSweepTable::mark);
    return fits(marks) ? marks : SweepSummaryTable.overview(result);
  }

  private static boolean fits(SweepSummaryTable table) {
    return table.aligned().stream().allMatch(line -> line.length() + 2 <= Rows.WIDTH);
  }

  private List<Series> lines() {
    return grid.hasFaultCases() ? result.lines() : result.ranking();
  }

  private SweepSummaryTable matrix(String figure, Function<PointResult, String> cell) {
    Axis along = grid.along().orElseThrow();
    List<List<String>> rows = new ArrayList<>();
    rows.add(SweepSummaryTable.row(figure + " by " + grid.name(along), along.values(), ""));
    for (Series line : lines()) {
      rows.add(SweepSummaryTable.row(line.name(), aligned(line, cell), ""));
    }
    return new SweepSummaryTable(rows);
  }

  /** Pads the values after their marks, so that the marks of a column are above each other. */
  private List<String> aligned(Series line, Function<PointResult, String> cell) {
    return line.points().stream()
        .map(point -> {
          int width =
              result.lines().stream()
                  .mapToInt(each -> cell.apply(each.points().get(point.point().place())).length())
                  .max()
                  .orElseThrow();
          String text = cell.apply(point);
          return text.charAt(0) + " ".repeat(width - text.length()) + text.substring(1);
        })
        .toList();
  }

  /** Returns the figure whose gate fails most often, or else the one that ranks the lines. */
  private Column deciding() {
    boolean passesWithLosses = result.points().anyMatch(PointResult::holdsWithLosses);
    Column usual = grid.hasFaultCases() || passesWithLosses ? availability() : latency(99);
    return Stream.concat(Stream.of(usual, latency(99), availability(), latency(50)), spans())
        .max(Comparator.comparingLong(this::misses))
        .orElseThrow();
  }

  private Column column(RankedFigure figure) {
    return switch (figure) {
      case AVAILABILITY -> availability();
      case P99 -> latency(99);
      case P50 -> latency(50);
    };
  }

  private long misses(Column column) {
    return result.rows().filter(row -> row.run().failed().contains(column.check())).count();
  }

  /** Adds the columns that have values, and returns those that may be left out, in that order. */
  private List<Column> chooseColumns(List<PointResult> points) {
    List<Column> spans = spans().toList();
    Column median = latency(50);
    Column spread = new Column("p99 by seed", "", "", point -> range(point.latency(99)));
    Column outages = new Column("outages", "", "", ConciseSweepTable::outages);
    shown.addAll(List.of(median, latency(99), spread, availability(), outages));
    if (!spans.isEmpty()) {
      shown.removeIf(column -> column.limit().isEmpty());
      shown.addAll(spans);
    }
    if (result.sweep().seeds().count() == 1) {
      shown.remove(spread);
    }
    shown.removeIf(column -> points.stream().map(column::of).allMatch(NONE::equals));
    return List.of(outages, median, spread);
  }

  private SweepSummaryTable byPoint(
      String heading, List<PointResult> points, Function<PointResult, String> name) {
    for (Column optional : chooseColumns(points)) {
      if (optional.limit().isEmpty() && !fits(rows(heading, points, name, check -> true))) {
        shown.remove(optional);
      }
    }
    SweepSummaryTable full = rows(heading, points, name, check -> true);
    return fits(full) ? full : rows(heading, points, name, check -> !shows(check));
  }

  private SweepSummaryTable rows(
      String heading,
      List<PointResult> points,
      Function<PointResult, String> name,
      Predicate<String> isNamed) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(SweepSummaryTable.row(heading, cells(Column::heading), "checks"));
    if (shown.stream().anyMatch(column -> !column.limit().isEmpty())) {
      rows.add(SweepSummaryTable.row(LIMIT, cells(Column::limit), ""));
    }
    for (PointResult point : points) {
      rows.add(
          SweepSummaryTable.row(
              name.apply(point), cells(column -> column.of(point)), checks(point, isNamed)));
    }
    return new SweepSummaryTable(rows);
  }

  private List<String> cells(Function<Column, String> cell) {
    return shown.stream().map(cell).toList();
  }

  private static String mark(PointResult point) {
    return switch (point.standing()) {
      case HOLD -> point.holds() && !point.holdsUntested() ? "✓" : "?";
      case UNDECIDED -> "?";
      case MISSED, BROKEN -> "✗";
    };
  }

  private static String checks(PointResult point, Predicate<String> isNamed) {
    List<RunSummary> failing =
        point.runs().stream().filter(run -> !run.failed().isEmpty()).toList();
    if (!mark(point).equals("✗")) {
      return mark(point);
    }
    List<String> names =
        failing.stream().flatMap(run -> run.failed().stream()).distinct().filter(isNamed).toList();
    String seeds =
        point.seeds() == 1 ? "" : " " + failing.size() + "/" + point.runs().size() + " seeds";
    return "✗"
        + seeds
        + (names.isEmpty() ? "" : seeds.isEmpty() ? " " : ": ")
        + AbbreviatedLists.inLine(names, 2, check -> label(check, failing));
  }

  /** A check that only some of the failing seeds missed has its own count. */
  private static String label(String check, List<RunSummary> failing) {
    long missed = failing.stream().filter(run -> run.failed().contains(check)).count();
    return check.replaceFirst("^latency\\.", "")
        + (missed == failing.size() ? "" : " (" + NumberFormats.count(missed, "seed") + ")");
  }

  private Column latency(int percent) {
    String figure = "p" + percent;
    return withLimit(
        figure,
        figure,
        point -> point.latency(percent).middle(),
        point -> SweepSummaryTable.time(point.latency(percent).middle()));
  }

  private Column availability() {
    return withLimit(
        "available",
        GateLimit.AVAILABILITY,
        point -> point.availability().middle(),
        point -> NumberFormats.percent(point.availability().middle(), Rounding.DOWN));
  }

  /**
   * A gate on latency leaves out errors, which a sweep counts as slow. Its limit is not shown
   * beside a figure that it would seem to contradict.
   */
  private Column withLimit(
      String heading,
      String figure,
      ToDoubleFunction<PointResult> amount,
      Function<PointResult, String> value) {
    return limits.stream()
        .filter(limit -> limit.figure().equals(figure))
        .filter(limit ->
            result.allPassing(point -> limit.threshold().admits(amount.applyAsDouble(point))))
        .findFirst()
        .map(limit -> new Column(heading, limit.check(), limit.cell(), value))
        .orElseGet(() -> new Column(heading, "", "", value));
  }

  /** Returns the worst seed's figure of each gate with {@code window} or {@code during}. */
  private Stream<Column> spans() {
    return result.gates().stream()
        .map(gate ->
            new Column(
                gate.heading(),
                gate.key(),
                limit(gate),
                point -> point.worst(gate.key()).map(WorstSloGateMeasurement::value).orElse(NONE)));
  }

  private String limit(SweepView.Gate gate) {
    if (!result.sweep().points().stream()
        .allMatch(point -> ChartThresholds.scoped(point.scenario().thresholds()).contains(gate))) {
      return "";
    }
    return switch (gate.measure()) {
      case AVAILABILITY -> NumberFormats.percent(new Share(gate.limit()));
      case LATENCY -> NumberFormats.duration((long) gate.limit());
    };
  }

  private static String range(SeedSpread nanos) {
    String low = SweepSummaryTable.time(nanos.low());
    String high = SweepSummaryTable.time(nanos.high());
    String unit = high.substring(Math.max(0, high.lastIndexOf(' ')));
    return low.equals(high)
        ? low
        : (low.endsWith(unit) ? low.substring(0, low.length() - unit.length()) : low) + "–" + high;
  }

  private static String outages(PointResult point) {
    return point.outage().high() == 0 ? NONE : point.outageExtent().describe();
  }
}
