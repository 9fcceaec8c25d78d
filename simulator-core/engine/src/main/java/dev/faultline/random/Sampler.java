package dev.faultline.random;

import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.List;

/** Draws samples from a {@link Distribution}, using precomputed parameters. */
@FunctionalInterface
public interface Sampler {
  /** Maps 64 random bits, read as a quantile, to a duration in nanoseconds. */
  long sample(long bits);

  /** Returns a sampler for a distribution. */
  static Sampler of(Distribution distribution) {
    return switch (distribution) {
      case Distribution.Constant(Duration value) -> constant(value.toNanos());
      case Distribution.Uniform(DurationRange range) ->
          uniform(range.min().toNanos(), range.max().toNanos());
      case Distribution.Exponential(Duration mean) -> exponential((double) mean.toNanos());
      case Distribution.Normal(Duration mean, Duration deviation) ->
          normal((double) mean.toNanos(), (double) deviation.toNanos());
      case Distribution.Lognormal(Duration median, Duration p99) ->
          lognormal((double) median.toNanos(), (double) p99.toNanos());
      case Distribution.Pareto(Duration least, double shape) ->
          pareto((double) least.toNanos(), shape);
      case Distribution.Empirical(List<Duration> values) -> empirical(values);
      case Distribution.Mixture mixture -> new MixtureSampler(mixture);
    };
  }

  private static Sampler constant(long nanos) {
    return bits -> nanos;
  }

  private static Sampler uniform(long min, long max) {
    long span = max - min + 1;
    return bits -> min + Math.unsignedMultiplyHigh(bits, span);
  }

  private static Sampler exponential(double mean) {
    return bits -> FastMath.exponential(mean, bits);
  }

  private static Sampler normal(double mean, double sigma) {
    if (sigma == 0) {
      return constant((long) mean);
    }
    double below = NormalQuantile.cumulative(-mean / sigma);
    double belowOne = Math.nextDown(1.0);
    return bits -> {
      double quantile = Math.min(below + (1 - below) * RandomValues.openUnit(bits), belowOne);
      return FastMath.clamp(mean + sigma * NormalQuantile.at(quantile));
    };
  }

  private static Sampler lognormal(double median, double p99) {
    double sigma = StrictMath.log(p99 / median) / NormalQuantile.OF_99_PERCENT;
    return bits -> FastMath.exp(median, sigma * NormalQuantile.at(RandomValues.openUnit(bits)));
  }

  private static Sampler pareto(double least, double shape) {
    return bits -> FastMath.exp(least, -StrictMath.log1p(-RandomValues.unit(bits)) / shape);
  }

  private static Sampler empirical(List<Duration> values) {
    long[] nanos = values.stream().mapToLong(Duration::toNanos).toArray();
    return bits -> nanos[RandomValues.below(bits, nanos.length)];
  }
}
