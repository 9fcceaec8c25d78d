package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Scale;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.ValueRange.Between;
import dev.faultline.scenario.ValueRange.OneOf;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;

/** Draws a value from a list or a range of possible values. */
public final class ValueRangeSampler {
  /** Two significant digits are easy to read, and finer differences find no more bugs. */
  private static final MathContext DIGITS = new MathContext(2);

  /** The probability that a range which starts at zero yields exactly zero. */
  private static final double ZERO_PROBABILITY = 0.5;

  /** In a range from zero, the ratio of the upper bound to the smallest non-zero value drawn. */
  private static final double RANGE_RATIO = 100;

  private ValueRangeSampler() {}

  public static <T> T draw(ValueRange<T> possible, SeededRandom random) {
    return switch (possible) {
      case OneOf<T> oneOf -> random.pick(oneOf.values());
      case Between<T>(T least, T most) -> between(least, most, random);
    };
  }

  private static <T> T between(T least, T most, SeededRandom random) {
    Scale<T> scale = Scale.of(least);
    double low = scale.size(least);
    double high = scale.size(most);
    if (least instanceof Integer || least instanceof Long) {
      return scale.value(drawInteger(low, high, random));
    }
    double size = rounded(size(low, high, random));
    return scale.value(Math.max(low, Math.min(high, size)));
  }

  private static double size(double low, double high, SeededRandom random) {
    if (low < 0) {
      return low + random.uniform() * (high - low);
    }
    if (low > 0) {
      return random.logUniform(low, high);
    }
    return high == 0 || random.at("nothing").chance(ZERO_PROBABILITY)
        ? 0
        : random.logUniform(high / RANGE_RATIO, high);
  }

  /**
   * Draws an integer in [low, high], favouring small values: {@code n} has a weight of about {@code
   * 1 / n}. A range that starts below 1 is shifted to start at 1 for the weighting.
   */
  private static double drawInteger(double low, double high, SeededRandom random) {
    double shift = Math.min(0, low - 1);
    double size = random.logUniform(Math.max(1, low - shift), high - shift + 1);
    return Math.min(high, Math.floor(size) + shift);
  }

  public static double rounded(double size) {
    return new BigDecimal(size).round(DIGITS).doubleValue();
  }

  /** Returns a duration rounded to two significant digits, and at least one nanosecond. */
  public static Duration duration(double nanos) {
    return Duration.ofNanos(Math.max(1, (long) rounded(nanos)));
  }
}
