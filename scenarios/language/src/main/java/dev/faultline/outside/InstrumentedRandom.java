package dev.faultline.outside;

import java.util.Random;

/** Replaces {@link Random} in instrumented code, and reports each unseeded use. */
public class InstrumentedRandom extends Random {
  private static final long serialVersionUID = 1;

  private boolean isSeeded;

  public InstrumentedRandom() {
    isSeeded = false; // the superclass constructor has called setSeed
  }

  public InstrumentedRandom(long seed) {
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
      NondeterminismDetector.reportCall(NondeterminismSource.RANDOMNESS, "Random.next()");
    }
    return super.next(bits);
  }
}
