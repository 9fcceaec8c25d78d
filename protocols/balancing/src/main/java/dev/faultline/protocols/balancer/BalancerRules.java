package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;

/** The rules of request accounting, one per method. Each flaw overrides one of them. */
public class BalancerRules {
  /** Returns whether a request with this status stops counting as active; it always should. */
  protected boolean releases(Status status) {
    return true;
  }

  /** Returns the latency to record: the time waited, even if no response arrived. */
  protected long latencyNanos(Status status, long waitedNanos) {
    return waitedNanos;
  }

  /** Accepts only the first copy of a call: a duplicate could execute after the first failed. */
  protected boolean takes(boolean firstCopy) {
    return firstCopy;
  }
}
