package dev.faultline.protocols.generals;

import dev.faultline.values.NodeId;
import java.util.List;

/** Operations on the paths of messages. */
public final class MessageRelayPaths {
  private MessageRelayPaths() {}

  public static List<NodeId> extended(List<NodeId> path, NodeId general) {
    NodeId[] longer = new NodeId[path.size() + 1];
    for (int i = 0; i < path.size(); i++) {
      longer[i] = path.get(i);
    }
    longer[path.size()] = general;
    return List.of(longer);
  }

  /**
   * Returns whether a path starts at the commander and names no general twice, nor its receiver.
   */
  static boolean isValid(List<NodeId> path, NodeId commander, NodeId receiver) {
    for (int i = 1; i < path.size(); i++) {
      if (path.indexOf(path.get(i)) < i) {
        return false;
      }
    }
    return path.indexOf(commander) == 0 && !path.contains(receiver);
  }
}
