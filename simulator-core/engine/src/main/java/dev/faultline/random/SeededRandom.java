package dev.faultline.random;

import dev.faultline.values.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * A source of seeded random values for use before a run starts. Each value has a name and is a pure
 * function of the seed and that name, so adding a value does not change the others. A source has
 * one value: calling it again gives the same result, so take each value from its own {@link #at}.
 */
@API(status = API.Status.STABLE)
public final class SeededRandom {
  private final long key;

  private SeededRandom(long key) {
    this.key = key;
  }

  SeededRandom(SeededRandom source) {
    this(source.key);
  }

  /** Returns the root source for a seed; each {@code purpose} has its own, independent values. */
  public static SeededRandom of(String purpose, long seed) {
    return new SeededRandom(Hash.combine(Hash.of(purpose), seed));
  }

  /** Returns the random source for the value, or group of values, with the given name. */
  public SeededRandom at(String name) {
    return new SeededRandom(Hash.combine(key, Hash.of(name)));
  }

  /** Returns the random source for one of several numbered values with the same name. */
  public SeededRandom at(String name, int number) {
    return new SeededRandom(Hash.combine(Hash.combine(key, Hash.of(name)), number));
  }

  /** Returns a uniformly distributed number in [0, 1). */
  public double uniform() {
    return RandomValues.unit(Hash.mix(key));
  }

  /** Returns true with the given probability. */
  public boolean chance(double probability) {
    return uniform() < probability;
  }

  /**
   * Returns a uniform integer; both bounds are inclusive, and a lower {@code max} gives {@code
   * min}.
   */
  public int between(int min, int max) {
    long count = Math.max(1, (long) max - min + 1);
    return (int) (min + Math.unsignedMultiplyHigh(Hash.mix(key), count));
  }

  /**
   * Returns a log-uniformly distributed number; a lower {@code max} gives {@code min}.
   *
   * @throws IllegalArgumentException unless {@code min} is positive
   */
  public double logUniform(double min, double max) {
    if (!(min > 0)) {
      throw new IllegalArgumentException("the lower bound must be positive, got " + min);
    }
    double low = StrictMath.log(min);
    return StrictMath.exp(low + uniform() * (StrictMath.log(Math.max(min, max)) - low));
  }

  /**
   * Returns a {@linkplain #logUniform log-uniform} multiple of a time, in whole milliseconds from 1
   * ms to a day.
   */
  public Duration multipleOf(Duration time, double min, double max) {
    long millis = Math.round((double) time.toMillis() * logUniform(min, max));
    return Duration.ofMillis(Math.clamp(millis, 1, Duration.ofDays(1).toMillis()));
  }

  /**
   * Picks one of the values, which must have the same {@code toString} in every JVM. A value that
   * is listed twice is twice as likely.
   *
   * @throws IllegalArgumentException if there are none
   */
  public <T> T pick(List<T> values) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("there must be a value to pick");
    }
    // An element's key is its text and the number of equal elements before it.
    Map<T, Integer> occurrences = new HashMap<>();
    List<Long> keys = new ArrayList<>(values.size());
    for (T value : values) {
      int earlier = occurrences.merge(value, 1, Integer::sum) - 1;
      keys.add(Hash.combine(Hash.of(String.valueOf(value)), earlier));
    }
    return values.get(keys.indexOf(RandomValues.pick(key, keys, Long::longValue)));
  }
}
