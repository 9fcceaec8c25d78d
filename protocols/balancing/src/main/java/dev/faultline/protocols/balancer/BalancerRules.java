package dev.faultline.protocols.balancer;

import dev.faultline.protocols.balancer.policy.Status;

/** What the bookkeeping of requests rests on, one method each. A flawed variant overrides one. */
public class BalancerRules {
  /** A request stops counting as active however it ends. */
  protected boolean releases(Status status) {
    return true;
  }

  /** A request took as long as it was waited for, also if no answer came. */
  protected long latencyNanos(Status status, long waitedNanos) {
    return waitedNanos;
  }

  /** Only the first copy of a call is taken: a second could be executed though the first failed. */
  protected boolean takes(boolean firstCopy) {
    return firstCopy;
  }
}
