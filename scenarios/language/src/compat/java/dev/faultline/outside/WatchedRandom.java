package dev.faultline.outside;

/**
 * @deprecated Use {@link InstrumentedRandom}.
 */
@Deprecated
public class WatchedRandom extends InstrumentedRandom {
  public WatchedRandom() {
    super();
  }

  public WatchedRandom(long seed) {
    super(seed);
  }
}
