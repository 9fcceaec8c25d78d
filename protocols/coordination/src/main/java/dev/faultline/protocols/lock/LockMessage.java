package dev.faultline.protocols.lock;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.exclusion.ResourceMessage;

/** What the nodes of a system of fenced locks send. */
public sealed interface LockMessage extends Envelope {
  /** Between clients and the servers of the service, and among those. */
  record OfService(CoordinationMessage content) implements LockMessage {}

  /** Between holders and resources. */
  record OfResource(ResourceMessage content) implements LockMessage {}
}
