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
 * Divides a node's requests among the zones of a level. The local zone gets as many as possible
 * without loading its hosts more than others, and the rest goes to zones with residual capacity.
 * Source: Envoy, "Zone aware routing".
 */
final class ZoneAwareRouting {
  private final Topology topology;
  private final String ownZone;

  /** The number of callers in each zone of the level. */
  private final SortedMap<String, Integer> callers = new TreeMap<>();

  record Part(List<Host> hosts, double share) {}

  /** If {@code senders} is empty, all zones are assumed to have equally many callers. */
  ZoneAwareRouting(Topology topology, NodeId self, List<NodeId> senders, List<Host> level) {
    this.topology = topology;
    this.ownZone = zone(self);
    level.forEach(host -> callers.put(zone(host.id()), senders.isEmpty() ? 1 : 0));
    senders.forEach(sender -> callers.computeIfPresent(zone(sender), (zone, count) -> count + 1));
  }

  /** Splits the healthy hosts, at least one, into zones with their shares of the requests. */
  List<Part> divide(List<Host> healthy) {
    if (!callers.containsKey(ownZone)) {
      return List.of(new Part(healthy, 1));
    }
    SortedMap<String, List<Host>> zones =
        healthy.stream()
            .collect(
                Collectors.groupingBy(host -> zone(host.id()), TreeMap::new, Collectors.toList()));
    // Capacity and demand use a common denominator, so that equal shares compare exactly equal.
    long allWeight = weight(healthy);
    long allCallers = callers.values().stream().mapToLong(count -> count).sum();
    ToLongFunction<String> demand = zone -> callers.getOrDefault(zone, 0) * allWeight;
    ToLongFunction<String> capacity =
        zone -> weight(zones.getOrDefault(zone, List.of())) * allCallers;
    ToLongFunction<String> residual =
        zone -> Math.max(0, capacity.applyAsLong(zone) - demand.applyAsLong(zone));
    double local =
        Math.min(1, (double) capacity.applyAsLong(ownZone) / demand.applyAsLong(ownZone));
    double spilled =
        local == 1 ? 0 : (1 - local) / zones.keySet().stream().mapToLong(residual).sum();
    List<Part> parts = new ArrayList<>();
    zones.forEach((zone, hosts) ->
        parts.add(
            new Part(hosts, zone.equals(ownZone) ? local : spilled * residual.applyAsLong(zone))));
    return parts;
  }

  private static long weight(List<Host> hosts) {
    return hosts.stream().mapToLong(Host::weight).sum();
  }

  private String zone(NodeId node) {
    return topology.locality(node).zone();
  }
}
