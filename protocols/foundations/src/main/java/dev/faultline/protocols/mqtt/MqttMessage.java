package dev.faultline.protocols.mqtt;

import dev.faultline.network.Envelope;
import dev.faultline.network.Handshake;

/**
 * What the network carries. Each end contributes a random number to a connection's identity, like
 * TCP's initial sequence numbers, so no packet of an old connection enters a new one.
 */
public sealed interface MqttMessage {
  long clientNonce();

  /** Opens a connection, and is its CONNECT packet (3.1). */
  record Connect(long clientNonce) implements MqttMessage, Handshake {}

  record Segment(Packet content, long clientNonce, long brokerNonce, long sequence)
      implements MqttMessage, Envelope {}

  /** Closes or refuses a connection. */
  record Reset(long clientNonce) implements MqttMessage {}
}
