package dev.faultline.protocols.transactions.commitment;

import dev.faultline.trace.Fact;

/** What a server holds for the end of a transaction, from its vote on. */
public interface Stance extends Fact {
  /** Of the transaction. */
  Txid id();

  /** Does it commit, or abort? */
  boolean commit();
}
