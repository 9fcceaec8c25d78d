package dev.faultline.recording;

/**
 * @deprecated Use {@link StateViewDetector}.
 */
@Deprecated
public final class Views extends StateViewDetector {
  private Views() {}
}
