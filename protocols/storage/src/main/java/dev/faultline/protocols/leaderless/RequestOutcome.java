package dev.faultline.protocols.leaderless;

/** How a coordinator ends a request. */
public enum RequestOutcome {
  OK,
  /** Too few replicas are believed to be up, so nothing was sent to any. */
  UNAVAILABLE,
  /** Too few replicas responded in time. A write may still take effect. */
  TIMEOUT
}
