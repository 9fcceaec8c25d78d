package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The servers that replicate one part of a system's state.
 *
 * @param tolerated how many of them may be stopped at once while that part stays available
 */
public record ReplicaSet(List<NodeId> servers, int tolerated) {
  public ReplicaSet {
    servers = servers.stream().sorted().toList();
  }
}
