package dev.faultline.protocols.discovery;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** The messages between the registry, service instances and their clients. */
public sealed interface DiscoveryMessage {
  record OfService(CoordinationMessage content) implements DiscoveryMessage, Envelope {}

  /** A client's call to an instance; {@code number} is echoed in the response. */
  record CallInstance(long number) implements DiscoveryMessage {}

  /** The response to a call; {@code served} is false after a disk error. */
  record InstanceAnswer(long number, boolean served) implements DiscoveryMessage {}
}
