package dev.faultline.random;

/**
 * @deprecated Use {@link RandomValues}.
 */
@Deprecated
public final class Draws extends RandomValues {
  private Draws() {}
}
