package dev.faultline.fault;

import dev.faultline.network.Endpoint;
import dev.faultline.network.LinkFilter;
import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the shape of a partition into a filter for the links that it cuts. */
record PartitionLinkFilters(Cluster cluster) {

  /** Returns the links that a cut covers; {@code nodes} is its resolved target, if it has one. */
  LinkFilter links(Cut cut, List<NodeId> nodes) {
    return switch (cut) {
      case Cut.Groups(List<List<NodeId>> groups) -> between(withControlPlane(groups));
      case Cut.OneWay oneWay -> {
        List<NodeId> from = oneWay.from().resolved();
        List<NodeId> to = oneWay.to().resolved();
        LinkFaultNodeSet senders = set(from);
        LinkFaultNodeSet receivers = set(to);
        yield (a, b) -> senders.linksTo(receivers, a, b);
      }
      case Cut.Links(List<Cut.Link> links) -> single(links);
      case Cut.Bridge bridge -> bridge(nodes);
      case Cut.Ring ring -> ring();
      case Cut.Isolate isolate -> {
        LinkFaultNodeSet alone = set(nodes);
        LinkFaultNodeSet system = set(withInfrastructure(serverIds()));
        yield andClients(
            nodes, (a, b) -> alone.linksTo(system, a, b) || system.linksTo(alone, a, b));
      }
      case Cut.Split split ->
          andClients(nodes, between(List.of(nodes, withInfrastructure(others(nodes)))));
    };
  }

  /**
   * If the groups divide all hosts, nothing reaches both sides. So the infrastructure nodes that
   * they do not name join the API server, and the clients join it if it has hosts. The default for
   * both is the group with the most hosts, or the last of several.
   */
  private List<List<NodeId>> withControlPlane(List<List<NodeId>> groups) {
    if (cluster.infrastructure().isEmpty()) {
      return groups;
    }
    Set<NodeId> hosts = new HashSet<>(serverIds());
    Set<NodeId> named = groups.stream().flatMap(List::stream).collect(Collectors.toSet());
    if (!named.containsAll(hosts)) {
      return groups;
    }
    List<NodeId> largest =
        Collections.max(
            groups.reversed(),
            Comparator.comparingLong(group -> group.stream().filter(hosts::contains).count()));
    NodeId apiServer = cluster.infrastructure().getFirst();
    List<NodeId> controlPlane =
        groups.stream().filter(group -> group.contains(apiServer)).findFirst().orElse(largest);
    boolean hasHosts = !Collections.disjoint(controlPlane, hosts);
    if (!hasHosts && new HashSet<>(largest).containsAll(hosts)) {
      // The hosts stay together and only lose the API server, so the rest reaches both sides.
      return groups;
    }
    List<List<NodeId>> joined = groups.stream().<List<NodeId>>map(ArrayList::new).toList();
    cluster.infrastructure().stream()
        .filter(node -> !named.contains(node))
        .forEach(joined.get(groups.indexOf(controlPlane))::add);
    cluster.clients().stream()
        .filter(node -> !named.contains(node))
        .forEach(joined.get(groups.indexOf(hasHosts ? controlPlane : largest))::add);
    return joined;
  }

  /** Adds the links between the standalone targets and the clients that are no targets. */
  private LinkFilter andClients(List<NodeId> targets, LinkFilter servers) {
    List<NodeId> standalone = targets.stream().filter(cluster::isStandalone).toList();
    if (standalone.isEmpty()) {
      return servers;
    }
    List<NodeId> clients = new ArrayList<>(cluster.clients());
    clients.removeAll(new HashSet<>(targets));
    LinkFilter ofClients = between(List.of(standalone, clients));
    return (a, b) -> servers.covers(a, b) || ofClients.covers(a, b);
  }

  /** Returns the links from one set of nodes to another; an empty list means all nodes. */
  LinkFilter oneWay(List<NodeId> from, List<NodeId> to) {
    LinkFaultNodeSet senders = from.isEmpty() ? LinkFaultNodeSet.all() : set(from);
    LinkFaultNodeSet receivers = to.isEmpty() ? LinkFaultNodeSet.all() : set(to);
    return (a, b) -> senders.linksTo(receivers, a, b);
  }

  private LinkFilter between(List<List<NodeId>> groups) {
    List<LinkFaultNodeSet> members = groups.stream().map(this::set).toList();
    return (a, b) -> {
      int groupOfA = groupOf(members, a);
      int groupOfB = groupOf(members, b);
      return groupOfA >= 0 && groupOfB >= 0 && groupOfA != groupOfB;
    };
  }

  /** A container is on the side that names it, and only otherwise on the side of its host. */
  private static int groupOf(List<LinkFaultNodeSet> groups, Endpoint endpoint) {
    for (int i = 0; endpoint.host() != null && i < groups.size(); i++) {
      if (groups.get(i).isNamed(endpoint)) {
        return i;
      }
    }
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i).contains(endpoint)) {
        return i;
      }
    }
    return -1;
  }

  private LinkFilter single(List<Cut.Link> links) {
    List<LinkFilter> pairs =
        links.stream()
            .map(link -> between(List.of(link.a().resolved(), link.b().resolved())))
            .toList();
    return (a, b) -> {
      for (LinkFilter pair : pairs) {
        if (pair.covers(a, b)) {
          return true;
        }
      }
      return false;
    };
  }

  private LinkFilter bridge(List<NodeId> bridge) {
    List<NodeId> rest = others(bridge);
    int half = (rest.size() + 1) / 2;
    return between(List.of(rest.subList(0, half), rest.subList(half, rest.size())));
  }

  private LinkFilter ring() {
    List<NodeId> order = new ArrayList<>(serverIds());
    order.sort(null);
    Map<NodeId, Integer> positions = new HashMap<>();
    order.forEach(server -> positions.put(server, positions.size()));
    return (a, b) -> {
      Integer positionOfA = positions.get(Objects.requireNonNullElse(a.host(), a).id());
      Integer positionOfB = positions.get(Objects.requireNonNullElse(b.host(), b).id());
      int apart =
          positionOfA == null || positionOfB == null ? 0 : Math.abs(positionOfA - positionOfB);
      return apart > 1 && apart < positions.size() - 1;
    };
  }

  private List<NodeId> others(List<NodeId> nodes) {
    Set<NodeId> excluded = new HashSet<>(nodes);
    return serverIds().stream().filter(node -> !excluded.contains(node)).toList();
  }

  private List<NodeId> withInfrastructure(List<NodeId> servers) {
    return Stream.concat(servers.stream(), cluster.infrastructure().stream()).toList();
  }

  private LinkFaultNodeSet set(List<NodeId> nodes) {
    return new LinkFaultNodeSet(cluster, nodes);
  }

  List<NodeId> serverIds() {
    return cluster.servers().stream().<NodeId>map(Machine::id).toList();
  }

  /** Returns the network indexes of the nodes. */
  BitSet indexes(Collection<NodeId> nodes) {
    BitSet set = new BitSet();
    nodes.forEach(node -> set.set(cluster.get(node).index()));
    return set;
  }
}
