package dev.faultline.protocols.blocks;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Orders replicas by their network distance from a reader. */
public final class ReplicaDistanceOrder {

  private enum Distance {
    SAME_NODE,
    SAME_RACK,
    SAME_ZONE,
    SAME_REGION,
    REMOTE
  }

  private ReplicaDistanceOrder() {}

  /** Returns a new list with the nearest node first, and equally near nodes in random order. */
  public static List<NodeId> sort(List<NodeId> nodes, NodeId reader, Context<?> context) {
    List<NodeId> sorted = new ArrayList<>(nodes);
    Collections.shuffle(sorted, context.random());
    Topology topology = context.topology();
    Locality own = topology.locality(reader);
    sorted.sort(
        Comparator.comparing(node ->
            node.equals(reader) ? Distance.SAME_NODE : distance(own, topology.locality(node))));
    return sorted;
  }

  private static Distance distance(Locality one, Locality other) {
    if (!one.region().equals(other.region())) {
      return Distance.REMOTE;
    }
    if (!one.zone().equals(other.zone())) {
      return Distance.SAME_REGION;
    }
    return one.rack().equals(other.rack()) ? Distance.SAME_RACK : Distance.SAME_ZONE;
  }
}
