package dev.faultline.random;

import dev.faultline.values.Hash;
import java.util.List;
import java.util.function.ToLongFunction;

/** Converts 64 random bits into numbers, booleans and selections. */
public final class RandomValues {
  RandomValues() {}

  /** Returns a number in [0, 1) with 53 bits. */
  public static double unit(long bits) {
    return (bits >>> 11) * 0x1.0p-53;
  }

  /** Returns the bits that a {@link Sampler} reads as a quantile in [0, 1). */
  public static long atQuantile(double quantile) {
    return (long) (quantile * 0x1.0p63) << 1;
  }

  /** Returns a number in (0, 1), both ends excluded. */
  public static double openUnit(long bits) {
    return ((bits >>> 12) + 0.5) * 0x1.0p-52;
  }

  /** Returns true with the given probability; never for 0, always for 1. */
  public static boolean chance(long bits, double probability) {
    return unit(bits) < probability;
  }

  /** Returns a whole number from 0 to {@code bound - 1}; {@code bound} is at least 1. */
  public static int below(long bits, int bound) {
    return (int) Math.unsignedMultiplyHigh(bits, bound);
  }

  /**
   * Picks the candidate with the highest hash of key and random bits (rendezvous hashing), so that
   * removing another candidate does not change the result.
   *
   * @param candidates at least one, with different keys
   */
  public static <T> T pick(long bits, List<T> candidates, ToLongFunction<T> key) {
    T best = candidates.get(0);
    long highest = 0;

    for (T candidate : candidates) {
      long score = Hash.mix(bits ^ key.applyAsLong(candidate));
      if (Long.compareUnsigned(score, highest) > 0) {
        best = candidate;
        highest = score;
      }
    }
    return best;
  }
}
