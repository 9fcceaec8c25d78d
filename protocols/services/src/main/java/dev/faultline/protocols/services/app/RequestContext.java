package dev.faultline.protocols.services.app;

/**
 * What a request passes on to its calls.
 *
 * @param deadlineNanos on this process's clock; {@link Long#MAX_VALUE} for none
 * @param trace 0 unless the request is sampled
 * @param span the parent of the calls' spans
 */
record RequestContext(long key, long deadlineNanos, long trace, long span) {

  /** Returns the time until the deadline, or {@code limitNanos} if that is shorter. */
  long timeoutNanos(long now, long limitNanos) {
    return deadlineNanos == Long.MAX_VALUE ? limitNanos : Math.min(limitNanos, deadlineNanos - now);
  }
}
