package dev.faultline.reports;

import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An axis for a measure of a sweep.
 *
 * @param place where a value lies, from 0 at the beginning of the axis to 1 at its end
 * @param hasFailures does the end stand for operations that never succeeded?
 */
record MeasureScale(DoubleUnaryOperator place, List<Ticks.Tick> ticks, boolean hasFailures) {
  /** Where finite values end on an axis that has failures. */
  static final double FINITE = 0.92;

  private static final int MOST_STEPS = 5;
  private static final double MARGIN = 1.2;

  /** Logarithmic, for nanoseconds of which some may be infinite. */
  static MeasureScale latency(Stream<SeedSpread> spreads, Collection<Double> limits) {
    List<Double> values =
        Stream.concat(
                spreads.flatMap(it -> Stream.of(it.low(), it.middle(), it.high())), limits.stream())
            .toList();
    boolean fails = values.contains(Double.POSITIVE_INFINITY);
    LatencyScale range = range(values);
    List<Ticks.Tick> ticks = new ArrayList<>(range.ticks());
    if (range.to() < 10 * range.from()) {
      ticks.replaceAll(tick -> new Ticks.Tick(tick.value(), time(tick.value())));
    }
    ticks.removeIf(tick -> tick.label().isEmpty());
    if (fails) {
      ticks.add(new Ticks.Tick(Double.POSITIVE_INFINITY, time(Double.POSITIVE_INFINITY)));
    }
    double length = StrictMath.log(range.to() / range.from()) / (fails ? FINITE : 1);
    return new MeasureScale(
        nanos ->
            Double.isFinite(nanos)
                ? StrictMath.log(Math.max(1, nanos / range.from())) / length
                : (1 + FINITE) / 2,
        ticks,
        fails);
  }

  /** Close around the values, so that lines lie apart; a factor of four has two ticks or more. */
  private static LatencyScale range(List<Double> values) {
    DoubleSummaryStatistics finite =
        values.stream()
            .filter(Double::isFinite)
            .mapToDouble(nanos -> Math.max(LatencyScale.LEAST_NANOS, nanos))
            .summaryStatistics();
    double from = finite.getMin() / MARGIN;
    return finite.getCount() == 0
        ? LatencyScale.empty()
        : new LatencyScale(from, Math.max(4 * from, finite.getMax() * MARGIN));
  }

  /** Linear from 0, for nanoseconds. */
  static MeasureScale duration(double greatest) {
    return linear(0, greatest > 0 ? greatest : 1e9, MeasureScale::time);
  }

  /** Linear from 0, for so many a second. */
  static MeasureScale rate(double greatest) {
    return linear(0, Math.max(1, greatest), value -> Units.plain(value) + "/s");
  }

  /**
   * For shares: in nines where a linear scale would hide what matters.
   *
   * @param from where a linear scale begins at the latest
   */
  static MeasureScale availability(List<SeedSpread> shares, Optional<Double> limit, double from) {
    double least = shares.stream().mapToDouble(SeedSpread::low).min().orElse(0);
    if (!Nines.suits(least, limit.stream().toList())) {
      return share(Math.min(from, Math.min(least, limit.orElse(1.0))));
    }
    Nines nines =
        Nines.around(
            Stream.concat(
                    shares.stream().flatMap(it -> Stream.of(it.low(), it.middle(), it.high())),
                    limit.stream())
                .mapToDouble(Double::doubleValue));
    return new MeasureScale(nines::at, nines.ticks(), false);
  }

  /** Linear up to 100 %. */
  static MeasureScale share(double least) {
    return linear(least < 1 ? Math.min(least, 0.999) : 0, 1, Units::percent);
  }

  private static MeasureScale linear(double least, double greatest, DoubleFunction<String> label) {
    double step = Ticks.step(greatest - least, MOST_STEPS);
    long first = (long) Math.floor(least / step + 1e-9);
    long last = (long) Math.ceil(greatest / step - 1e-9);
    return new MeasureScale(
        value -> (value / step - first) / (last - first),
        LongStream.rangeClosed(first, last)
            .mapToObj(i -> new Ticks.Tick(i * step, label.apply(i * step)))
            .toList(),
        false);
  }

  /** Nanoseconds in words; infinitely many are those of an operation that failed. */
  static String time(double nanos) {
    if (Double.isInfinite(nanos)) {
      return "failed";
    }
    return nanos == 0 ? "0" : Units.duration(Math.round(nanos));
  }

  double at(double value) {
    return place.applyAsDouble(value);
  }
}
