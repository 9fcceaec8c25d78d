package dev.faultline.protocols.transactions.commitment;

import dev.faultline.trace.Fact;

/** A fact in which a server votes for, decides or applies the outcome of a transaction. */
public interface OutcomeFact extends Fact {
  Txid id();

  /** Returns true for commit, false for abort. */
  boolean commit();
}
