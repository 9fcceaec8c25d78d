package dev.faultline.random;

import org.jspecify.annotations.Nullable;

/**
 * Samples a mixture by inverting its survival function with bisection. Picking a component first
 * would be simpler, but the random number would not be the sample's quantile, on which medians,
 * bounds and search strategies rely.
 *
 * <p>The steps of the bisection are memoized as they are needed, which changes no sample.
 */
final class MixtureSampler implements Sampler {
  /** An interval is interpolated if both duration and probability vary by less than this share. */
  private static final double RESOLUTION = 1.0 / 64;

  private final Distribution.Mixture mixture;
  private final Interval all;

  MixtureSampler(Distribution.Mixture mixture) {
    this.mixture = mixture;
    this.all = new Interval(-1, 1, Distribution.MAX_NANOS, 0);
  }

  @Override
  public long sample(long bits) {
    double tail = 1 - RandomValues.unit(bits);
    Interval interval = all;
    while (!interval.isNarrow) {
      Halves halves = interval.halves();
      interval = tail > halves.lower().aboveHigh ? halves.lower() : halves.upper();
    }
    return interval.interpolate(tail);
  }

  private record Halves(Interval lower, Interval upper) {}

  /** The durations in (low, high], with the probability of exceeding either end. */
  private final class Interval {
    private final long low;
    private final double aboveLow;
    private final long high;
    private final double aboveHigh;
    private final boolean isNarrow;
    private @Nullable Halves memoized;

    Interval(long low, double aboveLow, long high, double aboveHigh) {
      this.low = low;
      this.aboveLow = aboveLow;
      this.high = high;
      this.aboveHigh = aboveHigh;
      this.isNarrow =
          high - low == 1
              || ((double) (high - low) < RESOLUTION * (double) high
                  && aboveLow - aboveHigh < RESOLUTION * Math.min(aboveHigh, 1 - aboveLow));
    }

    Halves halves() {
      Halves halves = memoized;
      if (halves == null) {
        // The geometric mean finds the order of magnitude in a few steps.
        long mean = (long) StrictMath.sqrt((double) (low + 1) * (double) high);
        long middle = Math.clamp(mean, low + 1, high - 1);
        double above = SurvivalFunctions.of(mixture, middle);
        halves =
            new Halves(
                new Interval(low, aboveLow, middle, above),
                new Interval(middle, above, high, aboveHigh));
        memoized = halves;
      }
      return halves;
    }

    long interpolate(double tail) {
      double fraction = (aboveLow - tail) / (aboveLow - aboveHigh);
      return Math.min(high, low + 1 + (long) (fraction * (double) (high - low)));
    }
  }
}
