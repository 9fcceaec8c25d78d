package dev.faultline.reality;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** What clients saw; the latencies are those of successes. */
record Figures(double failedPercent, double p50Millis, double p99Millis) {
  private static final double POINTS = 2;
  private static final double SHARE = 0.15;

  /** Takes a latency in milliseconds for each request; NaN for one that failed. */
  static Figures of(List<Double> millis) {
    List<Double> served = millis.stream().filter(each -> !each.isNaN()).sorted().toList();
    return new Figures(
        100.0 * (millis.size() - served.size()) / millis.size(),
        served.get(Math.ceilDiv(served.size(), 2) - 1),
        served.get(Math.ceilDiv(99 * served.size(), 100) - 1));
  }

  static Figures mean(List<Figures> all) {
    return new Figures(
        mean(all, Figures::failedPercent),
        mean(all, Figures::p50Millis),
        mean(all, Figures::p99Millis));
  }

  private static double mean(List<Figures> all, ToDoubleFunction<Figures> figure) {
    return all.stream().mapToDouble(figure).average().orElseThrow();
  }

  boolean isCloseTo(Figures real) {
    return Math.abs(failedPercent - real.failedPercent) <= POINTS
        && Math.abs(p50Millis / real.p50Millis - 1) <= SHARE
        && Math.abs(p99Millis / real.p99Millis - 1) <= SHARE;
  }
}
