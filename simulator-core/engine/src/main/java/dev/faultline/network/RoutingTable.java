package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route between two nodes in constant time, in a lazily filled table of routing classes.
 * Nodes are in the same routing class if they share a zone and the same {@link LinkClass}
 * overrides.
 */
final class RoutingTable {
  private static final @Nullable Route[] UNUSED = new Route[0];

  private final NetworkSettings settings;
  private final GeoTopology distances;
  private final Link defaultLink;
  private final List<LinkOverride> overrides = new ArrayList<>();
  private final Map<RoutingClass, Integer> numbers = new HashMap<>();
  private final List<RoutingClass> classes = new ArrayList<>();
  private final Map<List<String>, BandwidthQueue> trunks = new HashMap<>();

  /** Interns routes, so that a large table fits in the CPU cache. */
  private final Map<Route, Route> distinct = new HashMap<>();

  private @Nullable Route[][] table = {};

  private record LinkOverride(Set<NodeId> from, Set<NodeId> to, Link link) {}

  /** A zone, and the link overrides (by index) that cover its nodes as senders and receivers. */
  private record RoutingClass(Locality zone, BitSet sends, BitSet receives) {}

  RoutingTable(NetworkSettings settings, Placement placement) {
    this.settings = settings;
    this.distances = new GeoTopology(settings.geography(), placement);
    this.defaultLink = new Link(settings.link());
    for (LinkClass each : settings.classes()) {
      overrides.add(
          new LinkOverride(
              new HashSet<>(each.from()), new HashSet<>(each.to()), new Link(each.settings())));
    }
  }

  Topology topology() {
    return settings.geography().domains().isEmpty() ? Topology.FLAT : distances;
  }

  /** Returns the route that all pairs of nodes share, or null if routes may differ. */
  @Nullable Route uniform() {
    return overrides.isEmpty() && settings.geography().domains().isEmpty()
        ? new Route(defaultLink, 0, defaultLink.bandwidth, null, nodeBandwidth(), null)
        : null;
  }

  /** Returns the number of the node's routing class. This is slow, so callers cache the result. */
  int routingClass(NodeId node) {
    return routingClass(node, List.of(node));
  }

  /** A container is where its host is, and link overrides can name it, its group or its host. */
  int routingClass(Endpoint node) {
    Endpoint host = node.host();
    return host != null
        ? routingClass(host.id(), List.of(node.id(), node.group(), host.id()))
        : routingClass(node.id());
  }

  private int routingClass(NodeId located, List<NodeId> names) {
    Locality at = distances.locality(located);
    RoutingClass routingClass =
        new RoutingClass(new Locality(at.region(), at.zone(), ""), new BitSet(), new BitSet());
    for (int i = 0; i < overrides.size(); i++) {
      LinkOverride each = overrides.get(i);
      routingClass.sends().set(i, covers(each.from(), names));
      routingClass.receives().set(i, covers(each.to(), names));
    }
    return numbers.computeIfAbsent(routingClass, this::add);
  }

  private static boolean covers(Set<NodeId> side, List<NodeId> names) {
    return side.isEmpty() || names.stream().anyMatch(side::contains);
  }

  private int add(RoutingClass routingClass) {
    int number = classes.size();
    classes.add(routingClass);
    if (number == table.length) {
      table = Arrays.copyOf(table, 2 * number + 1);
    }
    table[number] = UNUSED;
    return number;
  }

  Route between(int from, int to) {
    @Nullable Route[] row = table[from];
    Route known = to < row.length ? row[to] : null;
    return known != null ? known : fill(from, to);
  }

  private Route fill(int from, int to) {
    if (to >= table[from].length) {
      table[from] = Arrays.copyOf(table[from], classes.size());
    }
    Route route =
        distinct.computeIfAbsent(route(classes.get(from), classes.get(to)), first -> first);
    table[from][to] = route;
    return route;
  }

  private Route route(RoutingClass from, RoutingClass to) {
    BitSet covering = (BitSet) from.sends().clone();
    covering.and(to.receives());
    Link link = covering.isEmpty() ? defaultLink : overrides.get(covering.nextSetBit(0)).link();
    return new Route(
        link,
        distances.oneWayNanos(from.zone(), to.zone()),
        link.bandwidth,
        trunk(from.zone().region(), to.zone().region()),
        nodeBandwidth(),
        settings.rackBandwidth().orElse(null));
  }

  private @Nullable Bandwidth nodeBandwidth() {
    return settings.nodeBandwidth().orElse(null);
  }

  private @Nullable BandwidthQueue trunk(String from, String to) {
    Optional<Bandwidth> bandwidth = settings.geography().regionBandwidth();
    return bandwidth.isEmpty() || from.equals(to)
        ? null
        : trunks.computeIfAbsent(List.of(from, to), ends -> new BandwidthQueue(bandwidth.get()));
  }
}
