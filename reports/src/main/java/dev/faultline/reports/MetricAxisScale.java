package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.AxisTicks.Tick;
import dev.faultline.reports.plot.NinesScale;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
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
 * A chart axis for one quantity that a sweep measures, such as latency or availability.
 *
 * @param place maps a value to its position, from 0 at the start of the axis to 1 at its end
 * @param hasFailures whether the end of the axis stands for operations that never succeeded
 */
public record MetricAxisScale(DoubleUnaryOperator place, List<Tick> ticks, boolean hasFailures) {
  /** The position at which finite values end, on an axis that shows failures. */
  static final double FINITE = 0.92;

  private static final int MAX_STEPS = 5;
  private static final double MARGIN = 1.2;

  /** Returns a logarithmic axis for nanoseconds, some of which may be infinite. */
  public static MetricAxisScale latency(Stream<SeedSpread> spreads, Collection<Double> limits) {
    List<Double> values =
        Stream.concat(
                spreads.flatMap(it -> Stream.of(it.low(), it.middle(), it.high())), limits.stream())
            .toList();
    boolean fails = values.contains(Double.POSITIVE_INFINITY);
    LatencyScale range = range(values);
    List<Tick> ticks = new ArrayList<>(range.ticks());
    if (range.to() < 10 * range.from()) {
      ticks.replaceAll(tick -> new Tick(tick.value(), time(tick.value())));
    }
    ticks.removeIf(tick -> tick.label().isEmpty());
    if (fails) {
      ticks.add(new Tick(Double.POSITIVE_INFINITY, time(Double.POSITIVE_INFINITY)));
    }
    double length = StrictMath.log(range.to() / range.from()) / (fails ? FINITE : 1);
    return new MetricAxisScale(
        nanos ->
            Double.isFinite(nanos)
                ? StrictMath.log(Math.max(1, nanos / range.from())) / length
                : (1 + FINITE) / 2,
        ticks,
        fails);
  }

  /** Fits a range to the finite latencies; it spans a factor of 4 or more, to have two ticks. */
  private static LatencyScale range(List<Double> values) {
    DoubleSummaryStatistics finite =
        values.stream()
            .filter(Double::isFinite)
            .mapToDouble(nanos -> Math.max(LatencyScale.MIN_NANOS, nanos))
            .summaryStatistics();
    double from = finite.getMin() / MARGIN;
    return finite.getCount() == 0
        ? LatencyScale.EMPTY
        : new LatencyScale(from, Math.max(4 * from, finite.getMax() * MARGIN));
  }

  /** Returns a linear axis from 0, for nanoseconds. */
  public static MetricAxisScale duration(double greatest) {
    return linear(0, greatest > 0 ? greatest : 1e9, MetricAxisScale::time);
  }

  /** Returns a linear axis from 0, for rates per second. */
  public static MetricAxisScale rate(double greatest) {
    return linear(0, Math.max(1, greatest), value -> NumberFormats.plain(value) + "/s");
  }

  /** Returns an availability axis: in nines, or linear and starting no higher than {@code from}. */
  public static MetricAxisScale availability(
      List<SeedSpread> shares, Optional<Double> limit, double from) {
    double least = shares.stream().mapToDouble(SeedSpread::low).min().orElse(0);
    if (!NinesScale.isPreferable(least, limit.stream().toList())) {
      return share(Math.min(from, Math.min(least, limit.orElse(1.0))));
    }
    NinesScale nines =
        NinesScale.around(
            Stream.concat(
                    shares.stream().flatMap(it -> Stream.of(it.low(), it.middle(), it.high())),
                    limit.stream())
                .mapToDouble(Double::doubleValue));
    return new MetricAxisScale(nines::at, nines.ticks(), false);
  }

  /** Returns a linear axis that ends at 100 %. */
  static MetricAxisScale share(double least) {
    return linear(
        least < 1 ? Math.min(least, 0.999) : 0,
        1,
        fraction -> NumberFormats.percent(fraction, Rounding.DOWN));
  }

  private static MetricAxisScale linear(
      double least, double greatest, DoubleFunction<String> label) {
    double step = AxisTicks.step(greatest - least, MAX_STEPS);
    long first = (long) Math.floor(least / step + 1e-9);
    long last = (long) Math.ceil(greatest / step - 1e-9);
    return new MetricAxisScale(
        value -> (value / step - first) / (last - first),
        LongStream.rangeClosed(first, last)
            .mapToObj(i -> new Tick(i * step, label.apply(i * step)))
            .toList(),
        false);
  }

  /** Formats nanoseconds; infinity stands for a failed operation. */
  public static String time(double nanos) {
    if (Double.isInfinite(nanos)) {
      return "failed";
    }
    return nanos == 0 ? "0" : NumberFormats.scaledDuration(Math.round(nanos));
  }

  public double at(double value) {
    return place.applyAsDouble(value);
  }
}
