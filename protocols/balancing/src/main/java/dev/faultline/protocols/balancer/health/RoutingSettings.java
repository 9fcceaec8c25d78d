package dev.faultline.protocols.balancer.health;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings that decide which of the healthy hosts a node prefers. */
public record RoutingSettings(
    @About(
            "The priority level of each server, 0 to 100; 0 if omitted. Traffic fails over to a higher-numbered level when lower ones have too few healthy hosts.")
        SortedMap<NodeId, Integer> priorities,
    @About(
            "Envoy's overprovisioning factor: a level's share of the requests is its share of healthy hosts times this; 1 to 100.")
        double overprovisioning,
    @About("Whether each region is a separate failover level within a priority, nearest first.")
        boolean nearestRegion,
    @About(
            "Whether requests stay in the sender's zone, as long as the hosts of a level remain evenly loaded.")
        boolean zoneAware,
    @About(
            "If the sender has this many active requests at the picked server, the request spills over to another zone or level; at least 1.")
        Capacity spillAt,
    @About(
            "The subset size: how many servers of each priority a balancer uses, or a client if there are no balancers; at least 1.")
        Capacity subset,
    @About(
            "The minimum number of healthy servers in a level for zone-aware routing; at least 1. Envoy's min_cluster_size, 6 by default there.")
        int zoneMinHosts) {
  @Defaults
  public static final RoutingSettings DEFAULT =
      new RoutingSettings(
          new TreeMap<>(), 1.4, false, false, Capacity.UNLIMITED, Capacity.UNLIMITED, 1);

  public RoutingSettings {
    priorities = Collections.unmodifiableSortedMap(new TreeMap<>(priorities));
    priorities.forEach(
        (server, priority) -> Require.between("priorities." + server, priority, 0, 100));
    Require.between("overprovisioning", overprovisioning, 1, 100);
    Require.atLeast(1, "spillAt", spillAt.most());
    Require.atLeast(1, "subset", subset.most());
    Require.atLeast(1, "zoneMinHosts", zoneMinHosts);
  }

  int priority(NodeId host) {
    return priorities.getOrDefault(host, 0);
  }

  /** Returns the settings for routing from clients to balancers, which use only locality. */
  public RoutingSettings ofBalancers() {
    return new RoutingSettings(
        DEFAULT.priorities,
        overprovisioning,
        nearestRegion,
        zoneAware,
        Capacity.UNLIMITED,
        Capacity.UNLIMITED,
        1);
  }

  /** Returns whether a few preferred hosts may get all of a node's requests while healthy. */
  public boolean hasPreferences() {
    return nearestRegion || zoneAware || !priorities.isEmpty();
  }
}
