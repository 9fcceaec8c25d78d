package dev.faultline.protocols.transactions.commitment;

import dev.faultline.trace.SilentFact;

/**
 * A participant aborted a transaction that was waiting there for a lock.
 *
 * @param byInquiry whether it did so because another participant asked for the decision
 */
public record LockWaitAborted(Txid id, boolean byInquiry) implements SilentFact {
  @Override
  public String describe() {
    return "aborted " + id + ", which waited for a lock";
  }
}
