package dev.faultline.protocols.transactions.commitment;

import dev.faultline.trace.Fact;

/** A fact that states a server's position on the outcome of a transaction, from its vote on. */
public interface Stance extends Fact {
  /** Returns the id of the transaction. */
  Txid id();

  /** Returns true for commit, false for abort. */
  boolean commit();
}
