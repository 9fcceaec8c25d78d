package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.CommitTimes;
import dev.faultline.trace.SilentFact;

/** The facts that link transactions and customer orders to the client requests that caused them. */
public sealed interface RequestFact extends SilentFact {
  Session session();

  /** Returns the number of the request within its session. */
  long number();

  /** A server began a transaction or an order for a request, perhaps not the first. */
  record Attempted(Session session, long number, Txid id)
      implements RequestFact, CommitTimes.Attempt {
    @Override
    public String describe() {
      return "began " + id + " for request " + number + " of " + session.client();
    }
  }

  /**
   * A client learned how its request ended.
   *
   * @param tookEffect false if it was refused or given up
   */
  record Answered(Session session, long number, boolean tookEffect) implements RequestFact {
    @Override
    public String describe() {
      return "was told that request " + number + (tookEffect ? " succeeded" : " failed");
    }
  }
}
