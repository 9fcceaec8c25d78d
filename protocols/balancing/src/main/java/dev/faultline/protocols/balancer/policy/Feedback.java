package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/** What servers tell a policy beside their answers. Any of it may be lost or late. */
@API(status = API.Status.STABLE)
public enum Feedback {
  NONE,
  /** Each server tells every balancer its load, once a period. */
  LOAD_REPORTS,
  /**
   * A server with a free worker tells one balancer, and again each period while it gets nothing.
   */
  IDLE_NOTICES
}
