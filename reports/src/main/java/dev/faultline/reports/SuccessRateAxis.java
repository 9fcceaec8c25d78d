package dev.faultline.reports;

import dev.faultline.metrics.Availability.Counts;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.NinesScale;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jfree.chart.axis.NumberAxis;

/** The axis of the success rate: linear in percent, or in nines if that is more informative. */
record SuccessRateAxis(Optional<NinesScale> nines) {
  /** Returns an axis that covers the windows of one or more runs. */
  static SuccessRateAxis of(List<Counts> windows, List<ChartThresholds.Line> lines) {
    List<Double> limits = lines.stream().map(ChartThresholds.Line::value).toList();
    double[] shares =
        windows.stream()
            .filter(counts -> counts.due() > 0)
            .mapToDouble(SuccessRateAxis::share)
            .toArray();
    if (!NinesScale.isPreferable(DoubleStream.of(shares).min().orElse(1), limits)) {
      return new SuccessRateAxis(Optional.empty());
    }
    return new SuccessRateAxis(
        Optional.of(
            NinesScale.around(
                DoubleStream.concat(
                    DoubleStream.of(shares), limits.stream().mapToDouble(Double::doubleValue)))));
  }

  /** Returns an axis that covers both the successes and the good ones among them. */
  static SuccessRateAxis of(
      List<Counts> successes, List<Counts> good, List<ChartThresholds.Line> lines) {
    return of(Stream.concat(successes.stream(), good.stream()).toList(), lines);
  }

  private static double share(Counts counts) {
    return (double) counts.succeeded() / counts.due();
  }

  /** Returns the position on the axis, from 0 to 100; {@code NaN} if nothing was scheduled. */
  double at(Counts counts) {
    return at(share(counts));
  }

  double at(double share) {
    return 100 * nines.map(scale -> scale.at(share)).orElse(share);
  }

  /** Returns the axis, which ends a little above 100 % so that a line at 100 % is not clipped. */
  NumberAxis axis() {
    return AxisTicks.linear(
        nines.isPresent() ? "success (nines)" : "success share", 0, 103, ticks());
  }

  public List<AxisTicks.Tick> ticks() {
    List<AxisTicks.Tick> ticks = new ArrayList<>();
    if (nines.isPresent()) {
      for (AxisTicks.Tick tick : nines.get().ticks()) {
        ticks.add(new AxisTicks.Tick(at(tick.value()), tick.label()));
      }
    } else {
      for (int percent = 0; percent <= 100; percent += 25) {
        ticks.add(new AxisTicks.Tick(percent, percent + " %"));
      }
    }
    return ticks;
  }
}
