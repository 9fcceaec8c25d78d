package dev.faultline.protocols.detector;

/**
 * When to suspect one peer, given its heartbeats. It may be wrong. Times are nanoseconds on the
 * clock of whoever watches.
 */
public interface Suspicion {
  /** A heartbeat came. */
  void heard(long now);

  /** From when on the peer is suspected, unless it is heard before. */
  long deadline();

  default boolean suspects(long now) {
    return now - deadline() >= 0;
  }
}
