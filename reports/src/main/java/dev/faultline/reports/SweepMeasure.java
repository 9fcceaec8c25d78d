package dev.faultline.reports;

import dev.faultline.check.WorstSpan.Measure;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Gate;
import dev.faultline.reports.SweepView.Measured;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a panel or a bar of a sweep shows.
 *
 * @param isScoped is it the figure that a gate with {@code window} or {@code during} judged?
 */
record SweepMeasure(
    Measure measure,
    String heading,
    Function<Measured, SeedSpread> figure,
    Optional<Double> limit,
    boolean isScoped) {

  static SweepMeasure percentile(SweepView view, double percent) {
    return new SweepMeasure(
        Measure.LATENCY,
        "p" + Units.plain(percent) + " latency",
        point -> point.percentile(percent),
        view.limit(percent),
        false);
  }

  /** Of the latency figures that have a limit, the one that decides; without any, the p99. */
  static SweepMeasure latency(SweepView view) {
    return deciding(view, percentile(view, 99));
  }

  /** The same for availability. */
  static SweepMeasure availability(SweepView view) {
    Optional<Double> limit = view.availabilityLimit();
    String heading = limit.isPresent() ? "availability" : "operations that succeeded";
    return deciding(
        view,
        new SweepMeasure(Measure.AVAILABILITY, heading, Measured::availability, limit, false));
  }

  /** The one that the most points miss; the first of equals. */
  private static SweepMeasure deciding(SweepView view, SweepMeasure whole) {
    List<Measured> points =
        view.lines().isEmpty()
            ? view.compared().stream().map(Entry::point).toList()
            : view.pointsOfLines().toList();
    return Stream.concat(
            view.gates().stream()
                .filter(gate -> gate.measure() == whole.measure())
                .map(SweepMeasure::of),
            Stream.of(whole))
        .min(Comparator.comparingLong(each -> -points.stream().filter(each::isMissed).count()))
        .orElseThrow();
  }

  private static SweepMeasure of(Gate gate) {
    return new SweepMeasure(
        gate.measure(),
        gate.heading(),
        point -> Objects.requireNonNull(point.judged().get(gate.key())),
        Optional.of(gate.limit()),
        true);
  }

  SeedSpread at(Measured point) {
    return figure.apply(point);
  }

  /** Is any seed beyond the limit? */
  boolean isMissed(Measured point) {
    return limit
        .filter(it -> measure == Measure.LATENCY ? at(point).high() > it : at(point).low() < it)
        .isPresent();
  }

  /** The limit as a tick. */
  Optional<Ticks.Tick> tick() {
    return limit.map(it ->
        new Ticks.Tick(it, measure == Measure.LATENCY ? MeasureScale.time(it) : Nines.label(it)));
  }

  /** Which value stands for the seeds, in lower case. */
  String middle() {
    if (isScoped) {
      return "worst";
    }
    return measure == Measure.LATENCY ? "median" : "mean";
  }

  /** To begin a title. */
  String title() {
    if (measure == Measure.LATENCY) {
      return heading;
    }
    return isScoped ? "A" + heading.substring(1) : "Availability";
  }
}
