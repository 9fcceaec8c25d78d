package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.HeatGrid;
import dev.faultline.reports.HeatScale;
import dev.faultline.reports.LoadCurve;
import dev.faultline.reports.RequestRates;
import dev.faultline.reports.SuccessRateSeries;
import dev.faultline.reports.TransactionOutcomeSeries;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A run's measurements per window; {@code reports/page/src/data.ts} documents each field. */
record WindowedMetricsData(
    double window,
    List<Window> traffic,
    List<Curve> curves,
    List<Heat> maps,
    Attempts attempts,
    Success success,
    List<Label> latencyLimits,
    List<Outcome> outcomes) {
  private static final int MAX_ROWS = 100;

  record Window(long due, long succeeded, long p50, long p99, long max) {}

  record Attempts(List<Double> values, long height) {}

  record Curve(String measure, String whose, List<Double> values, List<Row> worst) {}

  record Heat(String measure, String caption, List<Double> bounds, List<Row> rows) {}

  record Row(String name, List<Double> values, List<Integer> down) {}

  record Label(double at, String text) {}

  record Outcome(String key, String label, List<Long> counts) {}

  record Success(
      double window,
      List<Long> due,
      List<Long> succeeded,
      List<Long> good,
      List<Double> heights,
      List<Double> goodHeights,
      boolean nines,
      List<Label> ticks,
      List<Label> limits) {}

  static WindowedMetricsData of(RunResult result, ChartThresholds limits, boolean separatesSlow) {
    SuccessRateSeries success = SuccessRateSeries.of(result, limits, separatesSlow);
    return new WindowedMetricsData(
        result.readings().period().window() / 1e3,
        result.hasHistory() ? List.of() : traffic(result.traffic()),
        LoadCurve.ofGroups(result).stream()
            .filter(curve -> !curve.isBlank())
            .map(WindowedMetricsData::curve)
            .toList(),
        result.readings().servers().isEmpty()
            ? List.of()
            : HeatGrid.worthShowing(result, MAX_ROWS).stream()
                .map(WindowedMetricsData::heat)
                .toList(),
        attempts(result),
        success(success),
        limits.latency().stream()
            .map(limit -> new Label(limit.value() / 1e3, limit.label()))
            .toList(),
        TransactionOutcomeSeries.of(result.traffic(), success.counts()).stream()
            .map(curve -> new Outcome(curve.key(), curve.label(), curve.counts()))
            .toList());
  }

  private static Success success(SuccessRateSeries curve) {
    return new Success(
        curve.windows().length() / 1e3,
        curve.counts().stream().map(Availability.Counts::due).toList(),
        curve.counts().stream().map(Availability.Counts::succeeded).toList(),
        curve.good().stream().map(Availability.Counts::succeeded).toList(),
        rounded(curve.heights()),
        rounded(curve.goodHeights()),
        curve.isNines(),
        labels(curve.ticks()),
        labels(curve.limits()));
  }

  private static List<Label> labels(List<SuccessRateSeries.Label> labels) {
    return labels.stream().map(label -> new Label(label.at(), label.text())).toList();
  }

  private static Attempts attempts(RunResult result) {
    if (result.readings().servers().isEmpty()) {
      return new Attempts(List.of(), 0);
    }
    RequestRates flow = RequestRates.of(result);
    return new Attempts(rounded(flow.attempts()), Math.round(flow.height()));
  }

  private static List<Window> traffic(ClientStatistics traffic) {
    List<Availability.Counts> counts = traffic.availability().perWindow();
    List<Optional<Latency>> latencies = traffic.latencyPerWindow();
    return IntStream.range(0, counts.size())
        .mapToObj(i -> window(counts.get(i).due(), latencies.get(i)))
        .toList();
  }

  private static Window window(long due, Optional<Latency> latency) {
    return latency
        .map(
            of -> new Window(due, of.count(), micros(of.p50()), micros(of.p99()), micros(of.max())))
        .orElse(new Window(due, 0, 0, 0, 0));
  }

  private static Curve curve(LoadCurve curve) {
    return new Curve(
        curve.measure().label(),
        curve.whose(),
        rounded(curve.values()),
        curve.worst().stream()
            .map(worst -> new Row(worst.name(), rounded(worst.values()), List.of()))
            .toList());
  }

  private static Heat heat(HeatGrid grid) {
    return new Heat(
        grid.measure().label(),
        grid.caption(),
        rounded(HeatScale.of(List.of(grid)).bounds()),
        grid.rows().stream()
            .map(row -> new Row(row.name(), rounded(row.values()), row.down()))
            .toList());
  }

  private static List<Double> rounded(List<Double> values) {
    return values.stream().map(value -> Math.rint(value * 100) / 100).toList();
  }
}
