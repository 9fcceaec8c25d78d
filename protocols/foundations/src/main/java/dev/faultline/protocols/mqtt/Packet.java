package dev.faultline.protocols.mqtt;

/** The control packets that follow CONNECT on a connection (section 3). */
public sealed interface Packet {
  record ConnAck(boolean sessionPresent) implements Packet {}

  /** Subscribes to all topics, with a maximum QoS. */
  record Subscribe(int qos) implements Packet {}

  record SubAck() implements Packet {}

  record PingReq() implements Packet {}

  record PingResp() implements Packet {}

  /** A packet of the delivery protocols (4.3). */
  sealed interface DeliveryPacket extends Packet {
    /** Returns the packet identifier, or 0 at QoS 0. */
    int packetId();
  }

  record Publish(ApplicationMessage message, int qos, int packetId, boolean dup)
      implements DeliveryPacket {}

  record PubAck(int packetId) implements DeliveryPacket {}

  record PubRec(int packetId) implements DeliveryPacket {}

  record PubRel(int packetId) implements DeliveryPacket {}

  record PubComp(int packetId) implements DeliveryPacket {}
}
