package dev.faultline.campaign.swarm;

import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.List;

/** Draws probability distributions of random shape. */
final class DistributionGenerator {
  private static final List<Double> TAILS = List.of(2.0, 5.0, 20.0);

  private DistributionGenerator() {}

  /** Draws a constant, uniform, exponential or lognormal distribution with about this median. */
  static Distribution around(Duration median, SeededRandom random) {
    double nanos = (double) median.toNanos();
    return switch (random.at("kind").between(0, 3)) {
      case 0 -> new Distribution.Constant(median);
      case 1 ->
          new Distribution.Uniform(
              new DurationRange(Duration.ZERO, ValueRangeSampler.duration(2 * nanos)));
      case 2 -> new Distribution.Exponential(ValueRangeSampler.duration(nanos * 1.4));
      default ->
          new Distribution.Lognormal(
              median, ValueRangeSampler.duration(nanos * random.at("tail").pick(TAILS)));
    };
  }
}
