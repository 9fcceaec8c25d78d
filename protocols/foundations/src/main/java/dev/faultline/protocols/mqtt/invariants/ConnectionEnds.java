package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import java.util.function.Function;

/** An invariant's state for both ends of each client's connections to the broker. */
final class ConnectionEnds<E> {
  private final NodeId broker;
  private final Function<NodeId, E> create;
  private final NodeTable<E> atBroker = new NodeTable<>();
  private final NodeTable<E> atClient = new NodeTable<>();

  ConnectionEnds(NodeId broker, Function<NodeId, E> create) {
    this.broker = broker;
    this.create = create;
  }

  E of(NodeId node, NodeId peer) {
    return node.equals(broker)
        ? atBroker.computeIfAbsent(peer, create)
        : atClient.computeIfAbsent(node, create);
  }
}
