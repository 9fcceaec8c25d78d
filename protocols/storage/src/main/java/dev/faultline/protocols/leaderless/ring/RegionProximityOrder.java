package dev.faultline.protocols.leaderless.ring;

import dev.faultline.network.Topology;
import dev.faultline.values.NodeId;
import java.util.Comparator;

/** Orders servers by their distance from a region, beginning with those in it. */
public record RegionProximityOrder(Topology topology, String region) implements Comparator<NodeId> {
  @Override
  public int compare(NodeId one, NodeId other) {
    return Long.compare(distance(one), distance(other));
  }

  private long distance(NodeId node) {
    String other = topology.locality(node).region();
    return other.equals(region) ? -1 : topology.roundTrip(region, other).toNanos();
  }
}
