package dev.faultline.protocols.detector;

import java.time.Duration;

/** Suspects a peer that has been silent for a fixed time. */
public final class FixedTimeoutDetector implements Suspicion {
  private final long timeoutNanos;
  private long lastHeartbeat;

  public FixedTimeoutDetector(Duration timeout, long now) {
    timeoutNanos = timeout.toNanos();
    lastHeartbeat = now;
  }

  @Override
  public void heard(long now) {
    lastHeartbeat = now;
  }

  @Override
  public long deadline() {
    return lastHeartbeat + timeoutNanos;
  }
}
