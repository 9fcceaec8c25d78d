package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;

/** The rules by which nodes count and time requests. A flaw overrides one method. */
public class BalancerRules {
  /** Returns whether a request that ended with this status stops counting as active. */
  protected boolean releases(Status status) {
    return true;
  }

  /** Returns the latency to record: the time waited, even if no response arrived. */
  protected long latencyNanos(Status status, long waitedNanos) {
    return waitedNanos;
  }

  /** Accepts only a call's first copy, or a duplicate could execute after a reported failure. */
  protected boolean takes(boolean firstCopy) {
    return firstCopy;
  }
}
