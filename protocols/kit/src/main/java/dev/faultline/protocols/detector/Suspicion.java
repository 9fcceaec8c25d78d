package dev.faultline.protocols.detector;

/**
 * A failure detector for one peer, based on its heartbeats; it may have false positives. Times are
 * nanoseconds on the observer's clock.
 */
public interface Suspicion {
  void heard(long now);

  /** Returns the time from which the peer is suspected, unless a heartbeat arrives first. */
  long deadline();

  default boolean suspects(long now) {
    return now - deadline() >= 0;
  }
}
