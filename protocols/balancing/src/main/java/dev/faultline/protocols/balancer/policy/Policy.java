package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/**
 * Picks a server for each request. One object serves one life of one balancer, or of one client
 * that balances by itself. Times are nanoseconds on that node's monotonic clock.
 */
@API(status = API.Status.STABLE)
public interface Policy {
  /** One of {@link Pick#hosts}. */
  Host pick(Pick pick);

  /** A request has ended, and no longer counts as active. */
  default void ended(Host host, Status status, long latencyNanos, long nowNanos) {}

  /**
   * A server has told its load, for {@link Feedback#LOAD_REPORTS}: 1 keeps all its workers busy.
   */
  default void reported(Host host, double load, long nowNanos) {}

  /** A server has told that it has a free worker, for {@link Feedback#IDLE_NOTICES}. */
  default void idle(Host host) {}
}
