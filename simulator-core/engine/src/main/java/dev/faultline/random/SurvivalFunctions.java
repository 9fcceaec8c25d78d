package dev.faultline.random;

import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The survival functions of the distributions: the complements of their cumulative functions. */
final class SurvivalFunctions {
  private SurvivalFunctions() {}

  /** Returns the probability that a sample is longer than {@code nanos}, which is not negative. */
  static double of(Distribution distribution, long nanos) {
    // Samples are rounded down, so a longer one comes from a real number of at least this.
    double next = (double) nanos + 1;
    return switch (distribution) {
      case Distribution.Constant(Duration value) -> value.toNanos() > nanos ? 1 : 0;
      case Distribution.Uniform(DurationRange range) -> {
        double end = real(range.max()) + 1;
        yield Math.clamp((end - next) / (end - real(range.min())), 0, 1);
      }
      case Distribution.Exponential(Duration mean) -> StrictMath.exp(-next / real(mean));
      case Distribution.Normal(Duration mean, Duration deviation) ->
          normal(next - real(mean), real(deviation)) / normal(-real(mean), real(deviation));
      case Distribution.Lognormal(Duration median, Duration p99) ->
          normal(
              StrictMath.log(next / real(median)),
              StrictMath.log(real(p99) / real(median)) / NormalQuantile.OF_99_PERCENT);
      case Distribution.Pareto(Duration least, double shape) ->
          Math.min(1, StrictMath.pow(real(least) / next, shape));
      case Distribution.Empirical(List<Duration> values) -> empirical(values, nanos);
      case Distribution.Mixture mixture -> mixture(mixture, nanos);
    };
  }

  private static double normal(double aboveMean, double sigma) {
    if (sigma == 0) {
      return aboveMean <= 0 ? 1 : 0;
    }
    return NormalQuantile.cumulative(-aboveMean / sigma);
  }

  private static double empirical(List<Duration> sorted, long nanos) {
    // The comparator never reports a match, so the search ends after the last equal value.
    int notLonger =
        -1
            - Collections.binarySearch(
                sorted,
                Duration.ofNanos(nanos),
                (value, key) -> value.compareTo(key) <= 0 ? -1 : 1);
    return (double) (sorted.size() - notLonger) / sorted.size();
  }

  private static double mixture(Distribution.Mixture mixture, long nanos) {
    double longer = 0;
    double total = 0;
    for (Distribution.Mixture.Component component : mixture.components()) {
      longer += component.share().value() * of(component.of(), nanos);
      total += component.share().value();
    }
    return longer / total;
  }

  private static double real(Duration duration) {
    return (double) duration.toNanos();
  }
}
