package dev.faultline.protocols.primarybackup;

import dev.faultline.trace.SilentFact;

/** The order in which writes were issued and stored, which only hinted handoff can invert. */
public sealed interface WriteOrderFact extends SilentFact {
  /** A client begins a write. */
  record Issued(WriteId write) implements WriteOrderFact {}

  /**
   * The primary acknowledges a write that changed the value of a key.
   *
   * @param replaces false for an append, which keeps the earlier value
   */
  record Stored(WriteId write, String key, boolean replaces) implements WriteOrderFact {}
}
