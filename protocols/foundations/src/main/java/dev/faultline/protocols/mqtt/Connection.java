package dev.faultline.protocols.mqtt;

import dev.faultline.node.Context;
import dev.faultline.protocols.mqtt.MqttFact.PacketReceived;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttMessage.Segment;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One end of a network connection (4.2): it delivers a prefix of what the peer sent, once and in
 * order, over any network. Retransmission is left to the network's {@code tcp}; without that, a
 * lost packet breaks the connection.
 */
final class Connection {
  /** After this time a missing packet counts as lost: the least retransmission timeout of Linux. */
  private static final long MAX_GAP_NANOS = 200_000_000;

  private final Context<MqttMessage> context;
  private final SessionStore store;
  private final NodeId peer;
  private final long clientNonce;
  private final long brokerNonce;
  private final Consumer<Packet> receiver;
  private final Map<Long, Packet> outOfOrder = new HashMap<>();
  private boolean isOpen = true;
  private long nextToSend;
  private long nextToReceive;
  private long lastSent;
  private long lastReceived;
  private long gapSince;

  Connection(
      Context<MqttMessage> context,
      SessionStore store,
      NodeId peer,
      long clientNonce,
      long brokerNonce,
      Consumer<Packet> receiver) {
    this.context = context;
    this.store = store;
    this.peer = peer;
    this.clientNonce = clientNonce;
    this.brokerNonce = brokerNonce;
    this.receiver = receiver;
    this.lastSent = context.nanoTime();
    this.lastReceived = lastSent;
  }

  long clientNonce() {
    return clientNonce;
  }

  boolean carries(Segment segment) {
    return segment.clientNonce() == clientNonce && segment.brokerNonce() == brokerNonce;
  }

  /** Sends a packet once the session state that it reveals is durable. */
  void send(Packet packet) {
    lastSent = context.nanoTime();
    store.whenDurable(() -> {
      if (isOpen) {
        context.report(new PacketSent(peer, packet));
        context.send(peer, new Segment(packet, clientNonce, brokerNonce, nextToSend++));
      }
    });
  }

  /** Passes on the packets that are now in order. Returns false if an earlier one is lost. */
  boolean receive(Segment segment) {
    long now = context.nanoTime();
    if (segment.sequence() > nextToReceive) {
      if (outOfOrder.isEmpty()) {
        gapSince = now;
      }
      outOfOrder.put(segment.sequence(), segment.content());
      return now - gapSince < MAX_GAP_NANOS;
    }
    Packet next = segment.sequence() == nextToReceive ? segment.content() : null;
    while (next != null) {
      lastReceived = now;
      gapSince = now;
      nextToReceive++;
      context.report(new PacketReceived(peer, next, now));
      receiver.accept(next);
      next = outOfOrder.isEmpty() ? null : outOfOrder.remove(nextToReceive);
    }
    return true;
  }

  /** Returns the longer of the times since the last packet in each direction. */
  long idleNanos() {
    long now = context.nanoTime();
    return Math.max(now - lastSent, now - lastReceived);
  }

  /** Discards the packets that still wait for a sync. */
  void close() {
    isOpen = false;
  }
}
