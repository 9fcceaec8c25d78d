package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.function.Function;

/** An invariant's state for both ends of each client's connections to the broker. */
final class ConnectionStateTracker<E> {
  private final NodeId broker;
  private final Function<NodeId, E> create;
  private final NodeIdMap<E> atBroker = new NodeIdMap<>();
  private final NodeIdMap<E> atClient = new NodeIdMap<>();

  ConnectionStateTracker(NodeId broker, Function<NodeId, E> create) {
    this.broker = broker;
    this.create = create;
  }

  E of(NodeId node, NodeId peer) {
    return node.equals(broker)
        ? atBroker.computeIfAbsent(peer, create)
        : atClient.computeIfAbsent(node, create);
  }
}
