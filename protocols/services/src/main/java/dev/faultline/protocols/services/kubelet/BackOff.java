package dev.faultline.protocols.services.kubelet;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The kubelet's exponential back-off for restarts and image pulls: 10s, doubling up to 300s. */
public final class BackOff {

  public static final Duration MAX = Duration.ofMinutes(5);

  private static final Duration INITIAL = Duration.ofSeconds(10);

  private Duration delay = Duration.ZERO;

  BackOff() {}

  /** Returns the current delay, which is 0 at first, and raises it. */
  Duration next() {
    Duration current = delay;
    delay = delay.isZero() ? INITIAL : Collections.min(List.of(delay.multipliedBy(2), MAX));
    return current;
  }

  void reset() {
    delay = Duration.ZERO;
  }
}
