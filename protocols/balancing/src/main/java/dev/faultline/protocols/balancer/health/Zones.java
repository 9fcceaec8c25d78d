package dev.faultline.protocols.balancer.health;

import dev.faultline.network.Topology;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Divides the requests of a node among the zones of a level. Its own zone gets as many as it can
 * without its hosts getting more than others; the rest goes where capacity is left. Source: Envoy,
 * "Zone aware routing".
 */
final class Zones {
  private final Topology topology;
  private final String own;

  /** How many of those who send to the level stand in each of its zones. */
  private final SortedMap<String, Integer> callers = new TreeMap<>();

  /** Some hosts, and their share of the requests. */
  record Part(List<Host> hosts, double share) {}

  /**
   * @param senders where it is empty, each zone is taken to have as many as any other
   */
  Zones(Topology topology, NodeId self, List<NodeId> senders, List<Host> level) {
    this.topology = topology;
    this.own = zone(self);
    level.forEach(host -> callers.put(zone(host.id()), senders.isEmpty() ? 1 : 0));
    senders.forEach(sender -> callers.computeIfPresent(zone(sender), (zone, count) -> count + 1));
  }

  /**
   * @param healthy one at least
   */
  List<Part> divide(List<Host> healthy) {
    if (!callers.containsKey(own)) {
      return List.of(new Part(healthy, 1));
    }
    SortedMap<String, List<Host>> zones =
        healthy.stream()
            .collect(
                Collectors.groupingBy(host -> zone(host.id()), TreeMap::new, Collectors.toList()));
    // Shares of capacity and of demand have one denominator, so that equal ones are equal.
    long allWeight = weight(healthy);
    long allCallers = callers.values().stream().mapToLong(count -> count).sum();
    ToLongFunction<String> demand = zone -> callers.getOrDefault(zone, 0) * allWeight;
    ToLongFunction<String> capacity =
        zone -> weight(zones.getOrDefault(zone, List.of())) * allCallers;
    ToLongFunction<String> residual =
        zone -> Math.max(0, capacity.applyAsLong(zone) - demand.applyAsLong(zone));
    double local = Math.min(1, (double) capacity.applyAsLong(own) / demand.applyAsLong(own));
    double spilled =
        local == 1 ? 0 : (1 - local) / zones.keySet().stream().mapToLong(residual).sum();
    List<Part> parts = new ArrayList<>();
    zones.forEach((zone, hosts) ->
        parts.add(
            new Part(hosts, zone.equals(own) ? local : spilled * residual.applyAsLong(zone))));
    return parts;
  }

  private static long weight(List<Host> hosts) {
    return hosts.stream().mapToLong(Host::weight).sum();
  }

  private String zone(NodeId node) {
    return topology.locality(node).zone();
  }
}
