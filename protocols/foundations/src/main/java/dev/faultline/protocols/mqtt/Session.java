package dev.faultline.protocols.mqtt;

import dev.faultline.protocols.mqtt.Packet.DeliveryPacket;
import dev.faultline.protocols.mqtt.Packet.PubAck;
import dev.faultline.protocols.mqtt.Packet.PubComp;
import dev.faultline.protocols.mqtt.Packet.PubRec;
import dev.faultline.protocols.mqtt.Packet.PubRel;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.SessionState.Acknowledged;
import dev.faultline.protocols.mqtt.SessionState.Assigned;
import dev.faultline.protocols.mqtt.SessionState.IdentifierDiscarded;
import dev.faultline.protocols.mqtt.SessionState.IdentifierStored;
import dev.faultline.protocols.mqtt.SessionState.InFlight;
import dev.faultline.protocols.mqtt.SessionState.Queued;
import dev.faultline.protocols.mqtt.SessionState.Released;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/** One end of a session: the sender and the receiver of the delivery protocols (4.3, 4.4). */
final class Session {
  /** The node that the session belongs to. */
  interface Owner {
    /** Takes ownership of a received message. */
    default void accept(Publish publish) {}

    /** Called when the delivery protocol of a sent message of QoS 1 or 2 has ended. */
    default void acknowledged(ApplicationMessage message) {}
  }

  final SessionState state = new SessionState();
  final NodeId peer;
  private final SessionStore store;
  private final MqttRules rules;
  private final int maxInflight;
  private final Owner owner;
  private @Nullable Connection connection;

  Session(NodeId peer, SessionStore store, MqttRules rules, int maxInflight, Owner owner) {
    this.peer = peer;
    this.store = store;
    this.rules = rules;
    this.maxInflight = maxInflight;
    this.owner = owner;
  }

  void update(SessionState.Change change) {
    state.apply(change);
    store.write(peer, change);
  }

  /** 4.4, 4.6: only a new connection causes resends, with the original identifiers and order. */
  void attach(Connection opened) {
    connection = opened;
    state.inFlight.forEach((id, sent) ->
        send(
            sent.isReleased()
                ? new PubRel(id)
                : new Publish(sent.message(), sent.qos(), id, /* dup= */ true)));
    sendQueued();
  }

  void detach() {
    connection = null;
  }

  boolean isConnected() {
    return connection != null;
  }

  /** Returns whether a new message would be sent at once, instead of being queued. */
  boolean hasRoomInFlight() {
    return isConnected() && state.inFlight.size() < maxInflight;
  }

  /** Mosquitto's {@code db__ready_for_queue}: nothing is in flight for a disconnected client. */
  int queueLength() {
    return state.queue.size() + (isConnected() ? 0 : state.inFlight.size());
  }

  /** Sends a packet, or drops it if there is no connection. */
  void send(Packet packet) {
    if (connection != null) {
      connection.send(packet);
    }
  }

  void publish(ApplicationMessage message, int qos) {
    if (qos == 0) {
      send(new Publish(message, 0, 0, /* dup= */ false));
    } else {
      update(new Queued(message, qos));
      sendQueued();
    }
  }

  private void sendQueued() {
    while (!state.queue.isEmpty() && hasRoomInFlight()) {
      Queued next = state.queue.element();
      int id = unusedPacketId();
      update(new Assigned(id));
      send(new Publish(next.message(), next.qos(), id, /* dup= */ false));
    }
  }

  /** 4.3.2: any unused identifier will do. Using few makes short runs reuse them too. */
  private int unusedPacketId() {
    int id = state.lastPacketId;
    do {
      id = id % maxInflight + 1;
    } while (state.inFlight.containsKey(id));
    return id;
  }

  void receive(DeliveryPacket packet) {
    switch (packet) {
      case Publish publish -> receivePublish(publish);
      case PubAck(int id) -> complete(id);
      case PubRec(int id) -> {
        update(new Released(id));
        send(new PubRel(id));
      }
      case PubRel(int id) -> {
        update(new IdentifierDiscarded(id));
        send(new PubComp(id));
      }
      case PubComp(int id) -> complete(id);
    }
  }

  private void receivePublish(Publish publish) {
    switch (publish.qos()) {
      case 0 -> owner.accept(publish);
      case 1 -> receiveAtLeastOnce(publish);
      default -> receiveExactlyOnce(publish);
    }
  }

  /** 4.3.2. */
  private void receiveAtLeastOnce(Publish publish) {
    if (rules.isNewPublication(publish.dup())) {
      owner.accept(publish);
    }
    send(new PubAck(publish.packetId()));
  }

  /** 4.3.3, method B: the receiver stores the identifier and passes the message on at once. */
  private void receiveExactlyOnce(Publish publish) {
    int id = publish.packetId();
    if (!isRepeated(publish)) {
      if (rules.keepsIdentifierUntilRelease()) {
        update(new IdentifierStored(id, publish.message()));
      }
      owner.accept(publish);
    }
    send(new PubRec(id));
  }

  /**
   * An end that has lost state can leave an identifier unreleased. As in Mosquitto's {@code
   * handle__publish}, another message under that identifier is a new one.
   */
  private boolean isRepeated(Publish publish) {
    ApplicationMessage stored = state.received.get(publish.packetId());
    return stored != null && stored.equals(publish.message());
  }

  private void complete(int id) {
    InFlight sent = state.inFlight.get(id);
    if (sent != null) {
      update(new Acknowledged(id));
      sendQueued();
      owner.acknowledged(sent.message());
    }
  }
}
