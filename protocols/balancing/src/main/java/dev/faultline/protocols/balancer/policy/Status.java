package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/** The status with which a request ended. */
@API(status = API.Status.STABLE)
public enum Status {
  /** The request was executed. */
  OK,
  /** The server's queue was full, or the connection was refused. */
  REJECTED,
  /** The server returned an error and did not execute the request. */
  ERROR,
  /** No response arrived, because the deadline passed or the connection was reset. */
  TIMED_OUT
}
