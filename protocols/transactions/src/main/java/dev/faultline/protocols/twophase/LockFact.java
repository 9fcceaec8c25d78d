package dev.faultline.protocols.twophase;

import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.SilentFact;

/** What a participant reports about the locks of a workflow's transactions. */
public sealed interface LockFact extends SilentFact {
  Txid id();

  /** The transaction has to wait for its locks. */
  record Waits(Txid id) implements LockFact {
    @Override
    public String describe() {
      return "lets " + id + " wait for a lock";
    }
  }

  record Acquired(Txid id) implements LockFact {
    @Override
    public String describe() {
      return "granted " + id + " its locks";
    }
  }

  /** The transaction was rolled back before it prepared. */
  record Released(Txid id) implements LockFact {
    @Override
    public String describe() {
      return "released the locks of " + id;
    }
  }
}
