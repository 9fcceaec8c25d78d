package dev.faultline.protocols.balancer.policy;

/** The feedback that servers send a policy besides responses. It may be lost or delayed. */
public enum Feedback {
  NONE,
  /** Each server reports its load to every balancer once per period. */
  LOAD_REPORTS,
  /** A server with a free worker notifies one balancer, and again each period while it is idle. */
  IDLE_NOTICES
}
