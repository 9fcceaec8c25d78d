package dev.faultline.protocols.discovery;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** What the registry, instances and their callers send. */
public sealed interface DiscoveryMessage {
  /** To and from the registry, and among its servers. */
  record OfService(CoordinationMessage content) implements DiscoveryMessage, Envelope {}

  /**
   * @param number tells the calls of a client apart
   */
  record CallInstance(long number) implements DiscoveryMessage {}

  /**
   * @param served false when the instance's disk failed it
   */
  record InstanceAnswer(long number, boolean served) implements DiscoveryMessage {}
}
