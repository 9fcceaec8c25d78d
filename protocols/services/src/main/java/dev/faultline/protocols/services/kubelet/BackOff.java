package dev.faultline.protocols.services.kubelet;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The kubelet's exponential back-off for restarts and image pulls: 10s, doubling up to 300s. */
public final class BackOff {

  public static final Duration MAX = Duration.ofMinutes(5);

  private static final Duration INITIAL = Duration.ofSeconds(10);

  private static final Duration EXPIRY = MAX.multipliedBy(2);

  private final Duration first;
  private Duration delay;

  private BackOff(Duration first) {
    this.first = first;
    this.delay = first;
  }

  /** The first restart is immediate. */
  static BackOff ofRestarts() {
    return new BackOff(Duration.ZERO);
  }

  static BackOff ofImagePulls() {
    return new BackOff(INITIAL);
  }

  /** Returns the delay after a failure. It starts over after ten minutes without one. */
  Duration next(long quietNanos) {
    Duration current = quietNanos > EXPIRY.toNanos() ? first : delay;
    delay = current.isZero() ? INITIAL : Collections.min(List.of(current.multipliedBy(2), MAX));
    return current;
  }
}
