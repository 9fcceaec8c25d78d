package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.node.SocketNetwork;
import dev.faultline.program.wire.Packet;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Connects a node's process to the network. */
final class NodeNetwork {
  private final Context<Packet> context;
  private final SocketNetwork<Packet> network;
  private final BiConsumer<NodeId, Packet> receiver;

  private final Map<String, NodeId> peers = new HashMap<>();

  NodeNetwork(Context<Packet> context, BiConsumer<NodeId, Packet> receiver) {
    this.context = context;
    this.network = new SocketNetwork<>(context);
    this.receiver = receiver;
  }

  void send(String peer, Packet packet) {
    context.send(peer(peer), packet);
  }

  /** Parsing a name for each packet would be slow. */
  private NodeId peer(String name) {
    return peers.computeIfAbsent(name, NodeId::of);
  }

  /** Sends a response, unless a fault resets its connection. */
  void respond(ProcessOutputAction.Respond response) {
    NodeId peer = peer(response.peer());
    TcpSegment data = response.segment();
    if (network.resets(response.port(), peer, data)) {
      context.send(peer, new TcpSegment.Rst(data.socket()));
      context.defer(() -> receiver.accept(peer, new TcpSegment.Rst(~data.socket())));
    } else {
      context.send(peer, data);
    }
  }

  void multicast(ProcessOutputAction.Multicast multicast) {
    network.multicast(multicast.group(), multicast.datagram());
  }

  void update(ProcessOutputAction.GroupMembership membership) {
    if (membership.isMember()) {
      network.join(membership.group());
    } else {
      network.leave(membership.group());
    }
  }

  void processEnded() {
    network.leaveAll();
  }
}
