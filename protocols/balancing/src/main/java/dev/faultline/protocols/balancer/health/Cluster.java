package dev.faultline.protocols.balancer.health;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The health and routing settings of one tier of hosts, which Envoy calls a cluster.
 *
 * @param name the tier, such as {@code servers}
 * @param callers the balancers that send to the tier; empty if clients send to it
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
