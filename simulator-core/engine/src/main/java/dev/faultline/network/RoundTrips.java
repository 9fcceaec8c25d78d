package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates round-trip times from nodes to servers from the network settings. Each direction uses
 * the 10th percentile of its latency, since anything faster cannot be relied on.
 */
public final class RoundTrips {
  /** The 10th percentile, as a fraction of the unsigned 64-bit range. */
  private static final long TENTH_PERCENTILE = Long.divideUnsigned(-1, 10);

  private final RoutingTable routes;
  private final long quantile;

  /** Creates the round-trip estimates for a network without regions and zones. */
  public RoundTrips(NetworkSettings network) {
    this(network, Placement.NONE);
  }

  public RoundTrips(NetworkSettings network, Placement placement) {
    this(new RoutingTable(network, placement), TENTH_PERCENTILE);
  }

  private RoundTrips(RoutingTable routes, long quantile) {
    this.routes = routes;
    this.quantile = quantile;
  }

  /** Returns a copy that uses the minimum latency of each link. */
  public RoundTrips atBest() {
    return new RoundTrips(routes, 0);
  }

  /**
   * Returns how long a requester waits until enough servers have responded. The result has one
   * duration for each group of requesters with identical links, in ascending order.
   *
   * @param nodes the requesters, at least one; a server responds to itself immediately
   * @param answers the number of responses needed, at most the number of servers
   */
  public List<Duration> until(int answers, List<NodeId> nodes, List<NodeId> servers) {
    Map<Integer, List<NodeId>> byClass = byClass(servers);
    return byClass(nodes).values().stream()
        .map(group -> until(answers, group.getFirst(), byClass))
        .sorted()
        .toList();
  }

  private Duration until(int answers, NodeId node, Map<Integer, List<NodeId>> byClass) {
    List<Long> times = new ArrayList<>();
    int own = routes.routingClass(node);
    byClass.forEach((theirs, group) -> {
      long time = oneWay(own, theirs) + oneWay(theirs, own);
      group.forEach(server -> times.add(server.equals(node) ? 0 : time));
    });
    times.sort(null);
    return Duration.ofNanos(times.get(answers - 1));
  }

  private long oneWay(int from, int to) {
    Route route = routes.between(from, to);
    return route.distanceNanos() + route.link().latency.sample(quantile);
  }

  /** Groups nodes with identical links, since there may be thousands of nodes. */
  private Map<Integer, List<NodeId>> byClass(List<NodeId> nodes) {
    Map<Integer, List<NodeId>> byClass = new LinkedHashMap<>();
    for (NodeId node : nodes) {
      byClass.computeIfAbsent(routes.routingClass(node), none -> new ArrayList<>()).add(node);
    }
    return byClass;
  }
}
