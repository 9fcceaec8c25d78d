package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Seen;
import java.util.List;
import java.util.Optional;

/** What a server tells a client about the transaction that it asked for. */
public sealed interface TransactionReply {
  /** Of the client that asked: an earlier one counted from 1, too. */
  long life();

  /** Which of that life's transactions it is about. */
  long number();

  /**
   * The transaction is over.
   *
   * @param seen what it found; empty when the business refused it
   */
  record Done(long life, long number, Optional<List<Seen>> seen) implements TransactionReply {}

  /**
   * Others were in the way, and nothing has happened. The client may ask again.
   *
   * @param age the first number that the transaction had
   */
  record Busy(long life, long number, Txid age) implements TransactionReply {}

  /** This server does not coordinate now. Whether the transaction takes effect is open. */
  record AskElsewhere(long life, long number) implements TransactionReply {}
}
