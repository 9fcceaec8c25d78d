package dev.faultline.maelstrom.kernel;

import java.util.SplittableRandom;

/** The random numbers of a node. They depend only on the seed of the current event. */
public final class SeededRandom {
  private SplittableRandom generator = new SplittableRandom(0);

  void reseed(long seed) {
    generator = new SplittableRandom(seed);
  }

  public byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    generator.nextBytes(bytes);
    return bytes;
  }

  /** Returns a number that is at least zero and below one. */
  double fraction() {
    return (generator.nextLong() >>> 11) * 0x1.0p-53;
  }

  int below(int bound) {
    return (int) (fraction() * bound);
  }
}
