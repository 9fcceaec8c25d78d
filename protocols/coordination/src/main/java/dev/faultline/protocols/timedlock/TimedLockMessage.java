package dev.faultline.protocols.timedlock;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.exclusion.Tenure;

/** The messages between clients, lock servers and resources. */
public sealed interface TimedLockMessage {
  /**
   * Requests a lock: {@code SET lock owner NX PX lease}, or the exclusive creation of its file. The
   * owner id is unique to this attempt.
   */
  record Take(String lock, Tenure owner) implements TimedLockMessage {}

  /** The response to {@link Take}: whether the server has granted the lock to this owner. */
  record Taken(Tenure owner, boolean granted) implements TimedLockMessage {}

  /** Deletes the key or file. There is no response: if this is lost, the lock expires. */
  record Release(String lock, Tenure owner) implements TimedLockMessage {}

  record OfResource(ResourceMessage content) implements TimedLockMessage, Envelope {}
}
