package dev.faultline.protocols.lock;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.exclusion.ResourceMessage;

/** The messages of the protocol {@code lock}. */
public sealed interface LockMessage extends Envelope {
  record OfService(CoordinationMessage content) implements LockMessage {}

  record OfResource(ResourceMessage content) implements LockMessage {}
}
