package dev.faultline.protocols.lock;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.exclusion.ResourceMessage;

/** The messages of the protocol {@code lock}. */
public sealed interface LockMessage extends Envelope {
  /** Wraps a message of the coordination service. */
  record OfService(CoordinationMessage content) implements LockMessage {}

  /** Wraps a message between a holder and a resource. */
  record OfResource(ResourceMessage content) implements LockMessage {}
}
