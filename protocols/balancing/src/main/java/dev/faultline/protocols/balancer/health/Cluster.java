package dev.faultline.protocols.balancer.health;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * How the hosts of one tier are watched and preferred; the word is Envoy's.
 *
 * @param name of the tier: {@code servers}
 * @param callers all who send to it; empty where those are clients, of whom nobody has a list
 * @param byKey are requests with one key to meet the same hosts?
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
