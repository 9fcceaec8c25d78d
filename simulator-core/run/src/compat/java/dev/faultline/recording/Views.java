package dev.faultline.recording;

/**
 * @deprecated Use {@link NodeStateViewDetector}.
 */
@Deprecated
public final class Views extends NodeStateViewDetector {
  private Views() {}
}
