package dev.faultline.fault;

import dev.faultline.network.Endpoint;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The nodes that a link fault names. A container also matches by its group and by its host. */
final class LinkFaultNodeSet {

  private final BitSet indexes = new BitSet();

  /** The named containers and container groups, which may not exist yet; never iterated. */
  private final Set<NodeId> containers = new HashSet<>();

  private final boolean isAll;

  private LinkFaultNodeSet() {
    isAll = true;
  }

  LinkFaultNodeSet(Cluster cluster, Collection<NodeId> nodes) {
    isAll = false;
    for (NodeId node : nodes) {
      if (cluster.containers().covers(node)) {
        containers.add(node);
      } else {
        indexes.set(cluster.get(node).index());
      }
    }
  }

  /** Returns the set of all nodes, including later ones. It names no container. */
  static LinkFaultNodeSet all() {
    return new LinkFaultNodeSet();
  }

  boolean contains(Endpoint node) {
    Endpoint host = node.host();
    return isAll || indexes.get((host == null ? node : host).index()) || isNamed(node);
  }

  /**
   * Returns whether a link leads from this set to another. A host's links are those that leave it.
   */
  boolean linksTo(LinkFaultNodeSet receivers, Endpoint from, Endpoint to) {
    return contains(from)
        && receivers.contains(to)
        && (!isInsideHost(from, to)
            || (isAll && receivers.isAll)
            || isNamed(from)
            || receivers.isNamed(to));
  }

  private static boolean isInsideHost(Endpoint one, Endpoint other) {
    return one.host() != null && one.host() == other.host();
  }

  /** Returns whether this set names a container itself or its group, and not only its host. */
  boolean isNamed(Endpoint container) {
    return !containers.isEmpty()
        && (containers.contains(container.id()) || containers.contains(container.group()));
  }
}
