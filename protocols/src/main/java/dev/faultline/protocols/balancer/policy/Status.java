package dev.faultline.protocols.balancer.policy;

/** How a request ended. */
public enum Status {
  /** It was executed. */
  OK,
  /** The server's queue had no room for it. */
  REJECTED,
  /** The server answered with an error instead of executing it. */
  ERROR,
  /** Its deadline passed without an answer. */
  TIMED_OUT
}
