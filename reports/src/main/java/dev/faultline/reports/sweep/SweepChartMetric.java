package dev.faultline.reports.sweep;

import dev.faultline.check.WorstSpan.Measure;
import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Gate;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.NinesScale;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The metric that a panel or a bar of a sweep chart shows, such as p99 latency or availability.
 *
 * @param isScoped whether it is the worst value of a per-window or per-fault gate
 */
record SweepChartMetric(
    Measure measure,
    String heading,
    Function<Measured, SeedSpread> figure,
    Optional<Double> limit,
    boolean isScoped) {

  static SweepChartMetric percentile(SweepView view, double percent) {
    return new SweepChartMetric(
        Measure.LATENCY,
        "p" + NumberFormats.plain(percent) + " latency",
        point -> point.percentile(percent),
        view.limit(percent),
        false);
  }

  /** Returns the latency metric whose limit is missed most often in the sweep; by default p99. */
  static SweepChartMetric latency(SweepView view) {
    return mostMissed(view, percentile(view, 99));
  }

  /** Returns the availability metric whose limit is missed most often in the sweep. */
  static SweepChartMetric availability(SweepView view) {
    Optional<Double> limit = view.availabilityLimit();
    String heading = limit.isPresent() ? "availability" : "operations that succeeded";
    return mostMissed(
        view,
        new SweepChartMetric(Measure.AVAILABILITY, heading, Measured::availability, limit, false));
  }

  /** Returns the whole-run metric or a gate on it: whichever misses its limit most often. */
  private static SweepChartMetric mostMissed(SweepView view, SweepChartMetric whole) {
    List<Measured> points =
        view.lines().isEmpty()
            ? view.compared().stream().map(Entry::point).toList()
            : view.pointsOfLines().toList();
    return Stream.concat(
            view.gates().stream()
                .filter(gate -> gate.measure() == whole.measure())
                .map(SweepChartMetric::of),
            Stream.of(whole))
        .min(Comparator.comparingLong(each -> -points.stream().filter(each::isMissed).count()))
        .orElseThrow();
  }

  private static SweepChartMetric of(Gate gate) {
    return new SweepChartMetric(
        gate.measure(),
        gate.heading(),
        point -> Objects.requireNonNull(point.judged().get(gate.key())),
        Optional.of(gate.limit()),
        true);
  }

  SeedSpread at(Measured point) {
    return figure.apply(point);
  }

  /** Returns whether any seed violates the limit. */
  boolean isMissed(Measured point) {
    return limit
        .filter(it -> measure == Measure.LATENCY ? at(point).high() > it : at(point).low() < it)
        .isPresent();
  }

  public Optional<AxisTicks.Tick> tick() {
    return limit.map(it ->
        new AxisTicks.Tick(
            it, measure == Measure.LATENCY ? MetricAxisScale.time(it) : NinesScale.label(it)));
  }

  /** Names the statistic over seeds: {@code worst}, {@code median} or {@code mean}. */
  String middle() {
    if (isScoped) {
      return "worst";
    }
    return measure == Measure.LATENCY ? "median" : "mean";
  }

  String title() {
    if (measure == Measure.LATENCY) {
      return heading;
    }
    return isScoped ? "A" + heading.substring(1) : "Availability";
  }
}
