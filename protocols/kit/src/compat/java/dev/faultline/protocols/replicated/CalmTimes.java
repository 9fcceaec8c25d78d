package dev.faultline.protocols.replicated;

import java.time.Duration;

/**
 * @deprecated Use {@link RecoveryTimeBounds}.
 */
@Deprecated
public final class CalmTimes extends RecoveryTimeBounds {
  public CalmTimes(ElectionSettings settings, Duration clientRetry, int sessions) {
    super(settings, clientRetry, sessions);
  }
}
