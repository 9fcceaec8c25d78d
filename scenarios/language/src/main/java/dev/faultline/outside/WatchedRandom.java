package dev.faultline.outside;

import java.util.Random;

/**
 * Takes the place of {@link Random}, and tells when it is drawn from without ever having got a
 * seed.
 */
public class WatchedRandom extends Random {
  private static final long serialVersionUID = 1;

  private boolean isSeeded;

  public WatchedRandom() {
    isSeeded = false; // the constructor above sets a seed of its own
  }

  public WatchedRandom(long seed) {
    super(seed);
  }

  @Override
  public synchronized void setSeed(long seed) {
    isSeeded = true;
    super.setSeed(seed);
  }

  @Override
  protected int next(int bits) {
    if (!isSeeded) {
      RunThread.leaves(Exit.CHANCE, "Random.next()");
    }
    return super.next(bits);
  }
}
