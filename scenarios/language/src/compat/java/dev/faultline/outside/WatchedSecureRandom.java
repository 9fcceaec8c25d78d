package dev.faultline.outside;

/**
 * @deprecated Use {@link InstrumentedSecureRandom}.
 */
@Deprecated
public class WatchedSecureRandom extends InstrumentedSecureRandom {
  public WatchedSecureRandom() {
    super();
  }

  public WatchedSecureRandom(byte[] seed) {
    super(seed);
  }
}
