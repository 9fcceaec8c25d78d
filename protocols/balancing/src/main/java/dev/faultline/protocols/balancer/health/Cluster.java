package dev.faultline.protocols.balancer.health;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The health and routing settings for the hosts of one tier, which Envoy calls a cluster.
 *
 * @param name the name of the tier, such as {@code servers}
 * @param callers all nodes that send to it; empty if they are clients, which no node can list
 * @param byKey whether requests with the same key should reach the same hosts
 */
public record Cluster(
    String name,
    HealthSettings health,
    RoutingSettings routing,
    List<NodeId> callers,
    boolean byKey) {
  public Cluster {
    callers = List.copyOf(callers);
  }
}
