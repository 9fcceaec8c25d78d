package dev.faultline.protocols.detector;

import java.time.Duration;

/**
 * @deprecated Use {@link FixedTimeoutDetector}.
 */
@Deprecated
public final class FixedTimeout extends FixedTimeoutDetector {
  public FixedTimeout(Duration timeout, long now) {
    super(timeout, now);
  }
}
