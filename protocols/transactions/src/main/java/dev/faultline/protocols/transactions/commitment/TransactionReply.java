package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Seen;
import java.util.List;
import java.util.Optional;

/** A server's reply to a transaction request. */
public sealed interface TransactionReply {
  /** Returns the id of the client's incarnation; each one numbers its requests from 1. */
  long life();

  long number();

  /**
   * The transaction has finished.
   *
   * @param seen the values that were read; empty if the application refused
   */
  record Done(long life, long number, Optional<List<Seen>> seen) implements TransactionReply {}

  /**
   * The attempt was aborted by a conflict or a timeout, and may be retried.
   *
   * @param age the id of the first attempt
   */
  record Busy(long life, long number, Txid age) implements TransactionReply {}

  /**
   * The transaction was rolled back because of one of its steps, and must not be retried.
   *
   * @param timedOut false if the step refused
   */
  record Failed(long life, long number, String step, boolean timedOut)
      implements TransactionReply {}

  /** This server is not the coordinator. The transaction may still take effect. */
  record AskElsewhere(long life, long number) implements TransactionReply {}
}
