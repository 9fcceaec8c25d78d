package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Checks that each start of a server has a higher generation than the one before. */
final class GossipGenerationChecker {
  private record Start(int generation, Sighting sighting) {}

  private final ClusterHistory cluster;
  private final Map<NodeId, Start> lastStarts = new HashMap<>();

  GossipGenerationChecker(ClusterHistory cluster) {
    this.cluster = cluster;
  }

  void onDiskLost(NodeId node) {
    lastStarts.remove(node);
  }

  void onStarted(int generation, Sighting sighting) {
    Start last = lastStarts.put(sighting.node(), new Start(generation, sighting));
    if (last != null) {
      cluster.require(
          QuorumSafetyProperty.GENERATIONS_INCREASE,
          generation > last.generation(),
          last.sighting(),
          () ->
              ViolationMessage.of(
                  "%s restarted without increasing its gossip generation number", sighting.node()));
    }
  }
}
