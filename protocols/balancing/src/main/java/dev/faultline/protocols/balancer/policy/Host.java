package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** A server as one balancer sees it. */
@API(status = API.Status.STABLE)
public interface Host {
  NodeId id();

  /** A small number from 0 that stays this host's own; not its place in {@link Pick#hosts}. */
  int index();

  /** As configured; at least 1. */
  int weight();

  /** How many requests of this balancer it has that are neither answered nor given up. */
  int active();
}
