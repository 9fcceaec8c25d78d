package dev.faultline.output.sweep;

import dev.faultline.campaign.Seeds;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.output.terminal.ConditionsFormatter;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.HeatGrid;
import dev.faultline.reports.LoadMeasure;
import dev.faultline.reports.RequestRates;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Line;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.SweepView.Stop;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.reports.sweep.SweepCharts;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects and labels the data that the charts of a sweep show. */
final class SweepChartData {

  private final SweepReport report;

  private final SweepResult result;
  private final Sweep sweep;

  /** The series that are drawn, the best first. */
  private final List<Series> shown;

  private final List<SweepView.Gate> gates;

  SweepChartData(SweepReport report) {
    this.report = report;
    this.result = report.result();
    this.sweep = result.sweep();
    List<String> worst =
        result.worstFaults().stream()
            .map(result::lineName)
            .distinct()
            .limit(SweepCharts.MOST_LINES)
            .toList();
    this.shown =
        result.ranking().stream()
            .filter(line -> !detailed(line).isEmpty())
            .filter(line -> worst.isEmpty() || worst.contains(line.name()))
            .limit(SweepCharts.MOST_LINES)
            .toList();
    this.gates = commonGates();
  }

  /**
   * Returns whether a grid point gets detailed charts. With several series, these are the points at
   * the x value of {@code --at}; with one series, evenly spaced points.
   */
  static boolean isDetailed(Point point, Sweep sweep) {
    return sweep.isOneLine()
        ? (sweep.focus() - point.place())
                % Math.ceilDiv(sweep.points().size(), SweepCharts.MOST_LINES)
            == 0
        : point.place() == sweep.focus();
  }

  private List<PointResult> detailed(Series line) {
    return line.points().stream()
        .filter(point -> point.hasTraffic() && isDetailed(point.point(), sweep))
        .toList();
  }

  private Stream<PointResult> detailed() {
    return shown.stream().flatMap(line -> detailed(line).stream());
  }

  /**
   * Returns the data for the sweep's charts.
   *
   * @param journal holds the server load in the first run of each point that gets detailed charts
   * @param flows holds the {@link RequestRates} of the same runs, if they had faults
   */
  SweepView view(SweepRunJournal journal, SweepRunJournal flows) throws IOException {
    Set<String> firstRuns = detailed().map(this::firstRun).collect(Collectors.toSet());
    Optional<Axis> along = sweep.grid().along();
    return new SweepView(
        sweep.name(),
        caption(),
        sweep.seeds().count(),
        along.map(this::along),
        along.stream().flatMap(axis -> shown.stream().map(line -> line(line, axis))).toList(),
        entries(
            journal.read(firstRuns, LoadHeatMaps.class), flows.read(firstRuns, RequestRates.class)),
        at(),
        limits(),
        common(scenarios().map(SweepChartData::availabilityLimit)).flatMap(limit -> limit),
        gates,
        report.answerForAllCases().map(this::cases),
        result.worstFaults().stream().findFirst().map(this::describe),
        Optional.of(SweepConclusion.of(report, /* failsOnMiss= */ false).sentence()));
  }

  private String describe(PointResult point) {
    return result.lineName(point)
        + sweep
            .grid()
            .along()
            .map(axis -> ", " + sweep.grid().name(axis) + " " + point.point().values().getLast())
            .orElse("")
        + ", "
        + NumberFormats.percent(point.availability().middle(), Rounding.DOWN)
        + " available; checks "
        + point.checks();
  }

  /**
   * Returns the gates with {@code window} or {@code during} that all scenarios of the sweep share.
   * A gate is omitted if some drawn point has traffic but no figure for it.
   */
  private List<SweepView.Gate> commonGates() {
    List<PointResult> points =
        shown.stream()
            .flatMap(line -> line.points().stream())
            .filter(PointResult::hasTraffic)
            .toList();
    return result.gates().stream()
        .filter(gate ->
            scenarios().allMatch(each -> ChartThresholds.scoped(each.thresholds()).contains(gate)))
        .filter(gate -> points.stream().allMatch(point -> point.worst(gate.key()).isPresent()))
        .toList();
  }

  private Optional<String> at() {
    Optional<String> load = utilisation(detailed()).map(share -> share + " load");
    return result
        .focusName()
        .map(value -> value + load.map(it -> " (" + it + ")").orElse(""))
        .or(() -> load)
        .filter(it -> !sweep.isOneLine());
  }

  private String firstRun(PointResult point) {
    return point.point().key(sweep.seeds().first());
  }

  private List<Entry> entries(Map<String, LoadHeatMaps> loads, Map<String, RequestRates> flows) {
    Function<LoadHeatMaps, HeatGrid> measure =
        loads.values().stream().anyMatch(LoadHeatMaps::hasQueues)
            ? LoadHeatMaps::queues
            : LoadHeatMaps::utilisation;
    List<Entry> entries = new ArrayList<>();
    for (Series line : shown) {
      for (PointResult point : detailed(line)) {
        entries.add(
            new Entry(
                sweep.isOneLine() ? point.point().values().getLast() : line.name(),
                sweep.isOneLine() ? entries.size() : number(line),
                measured(point),
                sweep.grid().along().map(line::holding).orElseGet(point::checks),
                Optional.ofNullable(loads.get(firstRun(point))).map(measure),
                Optional.ofNullable(flows.get(firstRun(point)))));
      }
    }
    return entries;
  }

  private SweepView.Cases cases(String answer) {
    Axis along = sweep.grid().along().orElseThrow();
    return new SweepView.Cases(
        answer, result.lines().stream().map(line -> line(line, along)).toList());
  }

  private Line line(Series line, Axis along) {
    List<Measured> points =
        line.points().stream().filter(PointResult::hasTraffic).map(this::measured).toList();
    return new Line(
        line.name(),
        Math.max(0, number(line)),
        points,
        line.holding(along),
        line.bound(along, sweep.grid().name(along)));
  }

  /** Numbers a series in command-line order, so that its colour does not depend on its rank. */
  private int number(Series line) {
    return result.lines().stream().filter(shown::contains).toList().indexOf(line);
  }

  private Measured measured(PointResult point) {
    Map<String, SeedSpread> gateFigures = new TreeMap<>();
    gates.forEach(gate ->
        point.aroundWorst(gate.key()).ifPresent(worst -> gateFigures.put(gate.key(), worst)));
    SortedMap<Double, SeedSpread> latency = new TreeMap<>();
    RunSummary.PERCENTILES.forEach(percent -> latency.put(percent, point.latency(percent)));
    return new Measured(
        point.point().place(),
        latency,
        point.runs().stream().mapToLong(RunSummary::due).min().orElse(0),
        point.availability(),
        point.outage(),
        point.standing() == CheckStatus.HOLD,
        point.standing() == CheckStatus.BROKEN,
        gateFigures);
  }

  private Along along(Axis axis) {
    return new Along(
        sweep.grid().name(axis),
        IntStream.range(0, axis.values().size()).mapToObj(place -> stop(axis, place)).toList());
  }

  /**
   * Returns the tick for one value on the x axis. A range such as {@code 1ms..5ms} is split over
   * two lines; on a load axis, the second line is the server utilisation.
   */
  private Stop stop(Axis axis, int place) {
    String value = axis.values().get(place);
    int dots = value.indexOf("..");
    if (dots > 0) {
      return new Stop(Axis.position(value), value.substring(0, dots), value.substring(dots), true);
    }
    Optional<String> share = utilisation(shown.stream().map(line -> line.points().get(place)));
    return new Stop(
        Axis.position(value),
        value,
        share.filter(it -> axis.isLoad()).map(it -> it + " load").orElse(""));
  }

  /**
   * Returns the server utilisation as a percentage, if these points agree on it within five
   * percentage points. It is taken from points where nearly all operations succeed, because only
   * there does it reflect the offered load.
   */
  private static Optional<String> utilisation(Stream<PointResult> points) {
    List<PointResult> all =
        points.filter(point -> point.hasTraffic() && servers(point).findAny().isPresent()).toList();
    ToDoubleFunction<PointResult> mean =
        point ->
            SeedSpread.aroundMean(servers(point).mapToDouble(RunSummary.Servers::utilisation))
                .middle();
    double highest = all.stream().mapToDouble(mean).max().orElse(0);
    List<PointResult> available =
        all.stream().filter(point -> point.availability().middle() >= 0.99).toList();
    if (available.isEmpty() || highest >= LoadMeasure.SATURATED) {
      return Optional.empty();
    }
    return Optional.of(SeedSpread.aroundMedian(available.stream().mapToDouble(mean)))
        .filter(spread -> highest - spread.low() < 0.05)
        .map(spread -> Math.round(100 * spread.middle()) + " %");
  }

  private static Stream<RunSummary.Servers> servers(PointResult point) {
    return point.runs().stream().flatMap(run -> run.servers().stream());
  }

  private List<String> caption() {
    List<String> caption = new ArrayList<>();
    if (!result.isComplete()) {
      caption.add("unfinished: " + report.progress());
    }
    long untested = result.points().filter(PointResult::holdsUntested).count();
    if (untested > 0) {
      caption.add("a fault never acted at " + NumberFormats.count(untested, "point"));
    }
    if (report.hasPartialOutages()) {
      caption.add("outage time includes partial outages");
    }
    if (shown.size() < result.lines().size()) {
      String best =
          (result.worstFaults().isEmpty() ? "the best " : "the worst ")
              + shown.size()
              + " of "
              + NumberFormats.count(result.lines().size());
      caption.add(sweep.grid().hasFaultCases() ? "charts of lines show " + best : best);
    }
    common(scenarios().map(scenario -> scenario.system().protocol())).ifPresent(caption::add);
    common(result.points().flatMap(SweepChartData::servers).map(RunSummary.Servers::count))
        .or(() -> common(scenarios().map(scenario -> scenario.system().nodes().size())))
        .ifPresent(count -> caption.add(NumberFormats.count(count, nodeNoun())));

    common(scenarios().map(scenario -> ConditionsFormatter.network(scenario.network())))
        .ifPresent(caption::add);
    common(scenarios().map(scenario -> ConditionsFormatter.loss(scenario.network())))
        .flatMap(loss -> loss)
        .ifPresent(caption::add);
    Seeds seeds = sweep.seeds();
    caption.add(
        seeds.count() == 1
            ? "seed " + seeds.first()
            : "seeds " + seeds.first() + " to " + (seeds.first() + seeds.count() - 1));
    common(scenarios().map(Scenario::duration))
        .ifPresent(length -> caption.add("runs of " + NumberFormats.duration(length.toNanos())));
    caption.add(
        NumberFormats.count(result.rows().mapToLong(row -> row.run().due()).sum(), "operation")
            + " measured in "
            + NumberFormats.count(result.rows().count(), "run"));
    long neverStarted = result.rows().mapToLong(row -> row.run().neverStarted()).sum();
    if (neverStarted > 0) {
      caption.add(NumberFormats.count(neverStarted) + " of them never started");
    }
    sweep.points().getFirst().overrides().stream()
        .filter(override -> sweep.points().getLast().overrides().contains(override))
        .filter(override -> !override.startsWith("duration="))
        .forEach(caption::add);
    return caption;
  }

  /** A system with one tier names its servers, such as hosts, which are not its pods. */
  private String nodeNoun() {
    return common(
            scenarios().map(each -> report.protocols().guarded(each.system().protocol()).tiers()))
        .filter(tiers -> tiers.size() == 1)
        .map(tiers -> tiers.getFirst().name())
        .filter(plural -> plural.endsWith("s") && !plural.endsWith("ies"))
        .map(plural -> plural.substring(0, plural.length() - 1))
        .orElse("server");
  }

  /**
   * Returns the latency limits by percentile, if all points have the same ones. A gate leaves out
   * errors, which a sweep counts as slow, so a limit that a passing curve crosses is left out.
   */
  private Map<Double, Double> limits() {
    Map<Double, Double> limits =
        new TreeMap<>(common(scenarios().map(SweepChartData::limits)).orElse(Map.of()));
    limits
        .entrySet()
        .removeIf(limit ->
            !result.allPassing(
                point -> point.latency(limit.getKey()).middle() <= limit.getValue()));
    return limits;
  }

  private static Map<Double, Double> limits(Scenario scenario) {
    Map<Double, Double> limits = new TreeMap<>();
    for (Check check : scenario.checks()) {
      if (check instanceof Check.Limit(LatencyThreshold(var quantile, var threshold))) {
        switch (quantile) {
          case P50 -> limits.put(50.0, threshold.limit());
          case P99 -> limits.put(99.0, threshold.limit());
          case P90, P95, MAX, MEAN -> {}
        }
      }
    }
    return limits;
  }

  /** Returns the availability limit over the whole run, which is what the charts show. */
  private static Optional<Double> availabilityLimit(Scenario scenario) {
    return scenario.thresholds().stream()
        .filter(check -> check.name().equals("availability"))
        .flatMap(check -> ChartThresholds.of(List.of(check)).availability().stream())
        .map(ChartThresholds.Line::value)
        .max(Double::compare);
  }

  private Stream<Scenario> scenarios() {
    return sweep.points().stream().map(Point::scenario);
  }

  private static <T> Optional<T> common(Stream<T> values) {
    List<T> distinct = values.distinct().limit(2).toList();
    return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
  }
}
