package dev.faultline.protocols.timedlock;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.exclusion.Tenure;

/** What clients, lock servers and resources send. */
public sealed interface TimedLockMessage {
  /**
   * {@code SET lock owner NX PX lease}; or: create the file, unless it is there.
   *
   * @param owner unique to this attempt
   */
  record Take(String lock, Tenure owner) implements TimedLockMessage {}

  /** Whether the server now keeps the lock for this owner. */
  record Taken(Tenure owner, boolean granted) implements TimedLockMessage {}

  /** Deletes the key, or the file. Nobody waits for an answer: what stays runs out. */
  record Release(String lock, Tenure owner) implements TimedLockMessage {}

  /** Between holders and resources. */
  record OfResource(ResourceMessage content) implements TimedLockMessage, Envelope {}
}
