package dev.faultline.outside;

/**
 * @deprecated Use {@link NondeterminismHooks}.
 */
@Deprecated
public final class Outside extends NondeterminismHooks {
  private Outside() {}
}
