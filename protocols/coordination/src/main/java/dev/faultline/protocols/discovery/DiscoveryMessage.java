package dev.faultline.protocols.discovery;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** The messages between the registry, service instances and their clients. */
public sealed interface DiscoveryMessage {
  /** Wraps a message of the coordination service that holds the registry. */
  record OfService(CoordinationMessage content) implements DiscoveryMessage, Envelope {}

  /**
   * @param number identifies the call among those of its client
   */
  record CallInstance(long number) implements DiscoveryMessage {}

  /**
   * @param served false if the call failed because of a disk error
   */
  record InstanceAnswer(long number, boolean served) implements DiscoveryMessage {}
}
