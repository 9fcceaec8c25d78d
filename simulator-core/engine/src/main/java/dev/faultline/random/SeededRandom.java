package dev.faultline.random;

import dev.faultline.values.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A source of seeded random values for use before a run starts. Each value has a name and is a pure
 * function of the seed and that name, so adding a value does not change the others.
 */
public class SeededRandom {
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

  /** Returns a number in [0, 1). */
  public double unit() {
    return RandomValues.unit(Hash.mix(key));
  }

  /** Returns true with the given probability. */
  public boolean chance(double probability) {
    return unit() < probability;
  }

  /** Returns a uniformly distributed integer; both bounds are inclusive. */
  public int whole(int least, int most) {
    return least + RandomValues.below(Hash.mix(key), most - least + 1);
  }

  /** Returns a log-uniformly distributed number; both bounds must be positive. */
  public double magnitude(double least, double most) {
    double low = StrictMath.log(least);
    return StrictMath.exp(low + unit() * (StrictMath.log(Math.max(least, most)) - low));
  }

  /** Returns a log-uniform multiple of a time, in whole milliseconds from 1 ms to a day. */
  public Duration multipleOf(Duration time, double least, double most) {
    long millis = Math.round((double) time.toMillis() * magnitude(least, most));
    return Duration.ofMillis(Math.clamp(millis, 1, Duration.ofDays(1).toMillis()));
  }

  /** Picks one of the values; a value that is listed twice is twice as likely. */
  public <T> T pick(List<T> values) {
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
