package dev.faultline.scenario.budget;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/** Tracks which servers are up and connected to each other in both directions. */
final class ServerConnectivityTracker {
  private final List<NodeId> servers;
  private final BitSet down = new BitSet();

  /** The peers of each server; empty as long as no link is cut. */
  private final List<BitSet> peers = new ArrayList<>();

  ServerConnectivityTracker(List<NodeId> servers) {
    this.servers = servers;
  }

  void stop(Collection<NodeId> nodes) {
    down.or(indexes(nodes));
  }

  /** Applies a partition, which must not have a random target. */
  void cut(Cut cut) {
    switch (cut) {
      case Cut.Groups(List<List<NodeId>> groups) -> disconnect(groups);
      case Cut.OneWay(List<NodeId> from, List<NodeId> to) -> disconnect(List.of(from, to));
      case Cut.Links(List<Cut.Link> links) ->
          links.forEach(link -> disconnect(List.of(List.of(link.a()), List.of(link.b()))));
      case Cut.Bridge(Target over) -> bridge(named(over));
      case Cut.Ring ring -> ring();
      case Cut.Isolate(Target target) -> named(target).forEach(this::isolate);
      case Cut.Split(Target target) -> disconnect(List.of(named(target), others(named(target))));
    }
  }

  /** Returns the servers that are down, or disconnected from the best-connected server. */
  List<NodeId> unavailable() {
    BitSet best = new BitSet();
    if (peers.isEmpty()) {
      best.set(0, servers.size());
      best.andNot(down);
    }
    for (int i = 0; i < peers.size(); i++) {
      if (!down.get(i)) {
        BitSet reachable = (BitSet) peers.get(i).clone();
        reachable.andNot(down);
        best = reachable.cardinality() > best.cardinality() ? reachable : best;
      }
    }
    best.flip(0, servers.size());
    return best.stream().mapToObj(servers::get).toList();
  }

  private static List<NodeId> named(Target target) {
    return target instanceof Target.Named(List<NodeId> nodes) ? nodes : List.of();
  }

  private List<NodeId> others(List<NodeId> nodes) {
    return servers.stream().filter(server -> !nodes.contains(server)).toList();
  }

  private void isolate(NodeId node) {
    disconnect(List.of(List.of(node), others(List.of(node))));
  }

  private void bridge(List<NodeId> bridge) {
    List<NodeId> rest = others(bridge);
    int half = (rest.size() + 1) / 2;
    disconnect(List.of(rest.subList(0, half), rest.subList(half, rest.size())));
  }

  private void ring() {
    List<NodeId> order = servers.stream().sorted().toList();
    int size = order.size();
    for (int i = 0; i < size; i++) {
      List<NodeId> kept =
          List.of(order.get((i + size - 1) % size), order.get(i), order.get((i + 1) % size));
      disconnect(List.of(List.of(order.get(i)), others(kept)));
    }
  }

  private void connectAll() {
    for (int i = 0; i < servers.size(); i++) {
      BitSet all = new BitSet();
      all.set(0, servers.size());
      peers.add(all);
    }
  }

  private void disconnect(List<List<NodeId>> groups) {
    if (peers.isEmpty()) {
      connectAll();
    }
    List<BitSet> members = groups.stream().map(this::indexes).toList();
    for (BitSet group : members) {
      for (BitSet other : members) {
        if (group != other) {
          group.stream().forEach(server -> peers.get(server).andNot(other));
        }
      }
    }
  }

  /** Returns the indexes of the servers among these nodes; clients are ignored. */
  private BitSet indexes(Collection<NodeId> nodes) {
    BitSet indexes = new BitSet();
    nodes.stream().mapToInt(servers::indexOf).filter(i -> i >= 0).forEach(indexes::set);
    return indexes;
  }
}
