package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Which of the healthy hosts a node prefers. */
public record RoutingSettings(
    @About(
            "The priority levels of servers, 0 to 100; 0 for those left out. A level gets the requests that those before it are not healthy enough for.")
        SortedMap<NodeId, Integer> priorities,
    @About("A level takes its share of healthy hosts times this factor of the requests; 1 to 100.")
        double overprovisioning,
    @About("Makes each region a level of its own within a priority, the nearest first.")
        boolean nearestRegion,
    @About("Keeps requests in the sender's zone as far as that loads all hosts of a level equally.")
        boolean zoneAware,
    @About(
            "A request whose server has so many active requests of the sender goes to another zone or level; at least 1.")
        Capacity spillAt,
    @About(
            "How many servers of each priority a balancer knows, or a client without balancers; at least 1.")
        Capacity subset,
    @About(
            "A level with fewer healthy servers is not divided by zones; at least 1. Envoy's min_cluster_size, 6 by default there.")
        int zoneMinHosts) {
  @Defaults
  public static final RoutingSettings DEFAULT =
      new RoutingSettings(
          new TreeMap<>(), 1.4, false, false, Capacity.UNLIMITED, Capacity.UNLIMITED);

  public RoutingSettings {
    priorities = Collections.unmodifiableSortedMap(new TreeMap<>(priorities));
    priorities.forEach(
        (server, priority) -> Require.between("priorities." + server, priority, 0, 100));
    Require.between("overprovisioning", overprovisioning, 1, 100);
    Require.atLeast(1, "spillAt", spillAt.most());
    Require.atLeast(1, "subset", subset.most());
    Require.atLeast(1, "zoneMinHosts", zoneMinHosts);
  }

  /** Zone-aware routing, if it is on, applies to any number of hosts. */
  public RoutingSettings(
      SortedMap<NodeId, Integer> priorities,
      double overprovisioning,
      boolean nearestRegion,
      boolean zoneAware,
      Capacity spillAt,
      Capacity subset) {
    this(priorities, overprovisioning, nearestRegion, zoneAware, spillAt, subset, 1);
  }

  int priority(NodeId host) {
    return priorities.getOrDefault(host, 0);
  }

  /** What clients apply to balancers: the localities. */
  public RoutingSettings ofBalancers() {
    return new RoutingSettings(
        DEFAULT.priorities,
        overprovisioning,
        nearestRegion,
        zoneAware,
        Capacity.UNLIMITED,
        Capacity.UNLIMITED);
  }

  /** May a few hosts get all the requests of a node while it takes them for healthy? */
  public boolean hasPreferences() {
    return nearestRegion || zoneAware || !priorities.isEmpty();
  }
}
