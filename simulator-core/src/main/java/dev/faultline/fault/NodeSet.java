package dev.faultline.fault;

import dev.faultline.network.Endpoint;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The nodes that a link fault names. A container also matches by its group and by its host. */
final class NodeSet {

  private final BitSet indexes = new BitSet();

  /** The named containers and container groups, which may not exist yet; never iterated. */
  private final Set<NodeId> containers = new HashSet<>();

  NodeSet(Cluster cluster, Collection<NodeId> nodes) {
    for (NodeId node : nodes) {
      if (cluster.containers().covers(node)) {
        containers.add(node);
      } else {
        indexes.set(cluster.get(node).index());
      }
    }
  }

  boolean contains(Endpoint node) {
    Endpoint host = node.host();
    return host == null ? indexes.get(node.index()) : (indexes.get(host.index()) || isNamed(node));
  }

  /** Like {@link #contains}, but a fault of a host's links spares the traffic inside that host. */
  boolean containsTowards(Endpoint node, Endpoint peer) {
    Endpoint host = node.host();
    return host != null && (host == peer || host == peer.host()) ? isNamed(node) : contains(node);
  }

  private boolean isNamed(Endpoint container) {
    return !containers.isEmpty()
        && (containers.contains(container.id()) || containers.contains(container.group()));
  }
}
