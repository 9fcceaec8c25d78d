package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/** How a request ended. */
@API(status = API.Status.STABLE)
public enum Status {
  /** It was executed. */
  OK,
  /** The server's queue had no room for it, or the connection was refused. */
  REJECTED,
  /** The server answered with an error instead of executing it. */
  ERROR,
  /** No answer came: its deadline passed, or the connection was reset. */
  TIMED_OUT
}
