package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import java.time.Duration;

/**
 * @deprecated Use {@link SessionRateLimiter}.
 */
@Deprecated
public final class Openings extends SessionRateLimiter {
  public Openings(Context<?> context, int most, Duration pause, Sessions sessions) {
    super(context, most, pause, sessions);
  }
}
