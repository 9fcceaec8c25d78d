package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;

/** A logarithmic latency axis in nanoseconds, with round bounds and at least one decade. */
record LatencyScale(double from, double to) {
  /** The lowest latency on the axis; shorter ones are drawn here, since 0 has no logarithm. */
  static final long MIN_NANOS = 1_000;

  /** The axis for a run without operations: 1 ms to 1 s. */
  static final LatencyScale EMPTY = new LatencyScale(1e6, 1e9);

  /** Returns the axis for latencies from {@code least} to {@code most} nanoseconds. */
  static LatencyScale of(long least, long most) {
    double from = roundDown(Math.max(MIN_NANOS, least * 0.9));
    return new LatencyScale(from, Math.max(10 * from, roundUp(Math.max(MIN_NANOS, most) * 1.1)));
  }

  /** Returns a copy that is wide enough to show the given limits. */
  LatencyScale including(List<ChartThresholds.Line> limits) {
    double least = from;
    double most = to;
    for (ChartThresholds.Line limit : limits) {
      least = Math.min(least, roundDown(Math.max(MIN_NANOS, limit.value() * 0.9)));
      most = Math.max(most, roundUp(limit.value() * 1.1));
    }
    return new LatencyScale(least, most);
  }

  /** Labels the powers of ten, and on a short axis also 2 and 5 times each. */
  public List<AxisTicks.Tick> ticks() {
    boolean fine = to <= 100 * from;
    List<AxisTicks.Tick> ticks = new ArrayList<>();
    for (double power = powerBelow(from); power <= to; power *= 10) {
      for (int factor = 1; factor < 10; factor++) {
        double value = factor * power;
        boolean labelled = factor == 1 || (fine && (factor == 2 || factor == 5));
        if (value >= from && value <= to) {
          ticks.add(
              new AxisTicks.Tick(
                  value, labelled ? NumberFormats.scaledDuration((long) value) : ""));
        }
      }
    }
    return ticks;
  }

  private static double roundDown(double nanos) {
    double power = powerBelow(nanos);
    return nanos >= 5 * power ? 5 * power : nanos >= 2 * power ? 2 * power : power;
  }

  private static double roundUp(double nanos) {
    double power = powerBelow(nanos);
    return nanos <= 2 * power ? 2 * power : nanos <= 5 * power ? 5 * power : 10 * power;
  }

  private static double powerBelow(double nanos) {
    double power = 1;
    while (power * 10 <= nanos) {
      power *= 10;
    }
    return power;
  }
}
