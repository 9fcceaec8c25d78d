package dev.faultline.campaign.shrink;

import dev.faultline.random.KeyedRandom;
import java.time.Duration;
import java.util.List;

/** Helpers that pick random items and durations for the candidate scenarios of shrinking. */
final class RandomShrinkChoices {
  private RandomShrinkChoices() {}

  static <T> T of(List<T> items, KeyedRandom random) {
    return items.get(random.nextInt(items.size()));
  }

  /** Draws a duration from a log-uniform distribution between the bounds. */
  static Duration length(Duration least, Duration most, KeyedRandom random) {
    double low = StrictMath.log((double) least.toNanos());
    double high = StrictMath.log((double) most.toNanos());
    return Duration.ofNanos((long) StrictMath.exp(low + random.nextDouble() * (high - low)));
  }
}
