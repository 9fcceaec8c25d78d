package com.example.mirror;

import dev.faultline.values.About;
import java.time.Duration;

/** How a mirrored register is set up. */
public record MirrorConfig(
    @About("How long a node waits for a response before it retries; above 0.") Duration retry) {
  public MirrorConfig {
    if (retry.isNegative() || retry.isZero()) {
      throw new IllegalArgumentException("retry must be above 0, got " + retry);
    }
  }
}
