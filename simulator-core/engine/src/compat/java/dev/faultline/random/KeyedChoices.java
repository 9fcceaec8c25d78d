package dev.faultline.random;

/**
 * @deprecated Use {@link KeyedRandomSource}.
 */
@Deprecated
public final class KeyedChoices extends KeyedRandomSource {
  public KeyedChoices(long seed) {
    super(seed);
  }
}
