package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** An upstream host: a server as one balancer sees it. */
@API(status = API.Status.STABLE)
public interface Host {
  NodeId id();

  /** Returns a small, stable index from 0. It is not the position in {@link Pick#hosts}. */
  int index();

  /** Returns the configured weight, which is at least 1. */
  int weight();

  /** Returns the number of requests that this balancer has in flight to the host. */
  int active();
}
