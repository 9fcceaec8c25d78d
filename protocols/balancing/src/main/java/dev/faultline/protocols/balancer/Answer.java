package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.policy.Status;

/** How a call ended, and why. */
public enum Answer {
  SERVED(Status.OK),
  QUEUE_FULL(Status.REJECTED),
  BREAKER_OPEN(Status.REJECTED),
  NO_HOST(Status.REJECTED),
  ERROR(Status.ERROR),
  /** An attempt was not answered, and no more are made. The request may have been executed. */
  GAVE_UP(Status.TIMED_OUT),
  /** Nobody waits any more, so nobody is told. */
  NONE(Status.TIMED_OUT),
  /** The host's process is down or shutting down. */
  REFUSED(Status.REJECTED),
  /** The connection broke while the call was open. The request may have been executed. */
  RESET(Status.TIMED_OUT);

  private final Status status;

  Answer(Status status) {
    this.status = status;
  }

  /** What policies make of it. */
  Status status() {
    return status;
  }

  /** What settings call it; not for {@link #SERVED}. */
  Failure failure() {
    return switch (this) {
      case SERVED -> throw new IllegalStateException("a served call has not failed");
      case QUEUE_FULL, BREAKER_OPEN, NO_HOST -> Failure.REJECTED;
      case ERROR -> Failure.ERROR;
      case GAVE_UP, NONE -> Failure.TIMEOUT;
      case REFUSED -> Failure.REFUSED;
      case RESET -> Failure.RESET;
    };
  }
}
