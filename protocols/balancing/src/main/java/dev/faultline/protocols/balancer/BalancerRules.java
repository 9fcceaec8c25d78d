package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;

/** The rules of request accounting, one per method. Each flaw overrides one of them. */
public class BalancerRules {
  /**
   * Returns whether a request that ended with this status is removed from its host's count of
   * active requests. The correct rule always removes it.
   */
  protected boolean releases(Status status) {
    return true;
  }

  /** Returns the latency to record: the time waited, even if no response arrived. */
  protected long latencyNanos(Status status, long waitedNanos) {
    return waitedNanos;
  }

  /**
   * Returns whether a received call is accepted. Only the first copy is, because a network
   * duplicate could be executed after the first copy has failed.
   */
  protected boolean takes(boolean firstCopy) {
    return firstCopy;
  }
}
