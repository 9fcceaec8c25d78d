package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/**
 * A load balancing policy: it picks a server for each request. An instance serves one incarnation
 * of a balancer or balancing client. Times are nanoseconds on that node's monotonic clock.
 */
@API(status = API.Status.STABLE)
public interface Policy {
  /** Returns one of {@link Pick#hosts}. */
  Host pick(Pick pick);

  /** Called when a request has ended and no longer counts as active. */
  default void ended(Host host, Status status, long latencyNanos, long nowNanos) {}

  /** Called for {@link Feedback#LOAD_REPORTS}. A load of 1 means that all workers are busy. */
  default void reported(Host host, double load, long nowNanos) {}

  /** Called for {@link Feedback#IDLE_NOTICES} when a server reports a free worker. */
  default void idle(Host host) {}
}
