package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.policy.Status;

/** The result code of a call. */
public enum Answer {
  SERVED(Status.OK),
  QUEUE_FULL(Status.REJECTED),
  BREAKER_OPEN(Status.REJECTED),
  NO_HOST(Status.REJECTED),
  ERROR(Status.ERROR),
  /** An attempt timed out and is not retried. The request may have been executed. */
  GAVE_UP(Status.TIMED_OUT),
  /** The deadline has passed, so no response is sent. */
  NONE(Status.TIMED_OUT),
  /** The host's process is down or shutting down, or the connect timeout has passed. */
  REFUSED(Status.REJECTED),
  /** The connection broke while the call was open. The request may have been executed. */
  RESET(Status.TIMED_OUT),
  /** The host's sidecar has answered 503, because the process behind it is not listening. */
  UNAVAILABLE(Status.REJECTED);

  private final Status status;

  Answer(Status status) {
    this.status = status;
  }

  Status status() {
    return status;
  }

  /** Maps this result to a failure that retry settings can list; throws for {@link #SERVED}. */
  Failure failure() {
    return switch (this) {
      case SERVED ->
          throw new IllegalStateException(
              "only a failed call has a failure reason, but this call succeeded");
      case QUEUE_FULL, BREAKER_OPEN, NO_HOST, UNAVAILABLE -> Failure.REJECTED;
      case ERROR -> Failure.ERROR;
      case GAVE_UP, NONE -> Failure.TIMEOUT;
      case REFUSED -> Failure.REFUSED;
      case RESET -> Failure.RESET;
    };
  }
}
