package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import java.util.List;
import java.util.Optional;

/**
 * How clients' transactions, and the replies to them, travel in the messages of a protocol.
 *
 * @param <M> those messages
 */
public interface TransactionWire<M> {
  /** Asks a server for a transaction. */
  M request(Request request);

  /** What a message tells a client; empty when it is not for clients. */
  Optional<TransactionReply> reply(M message);

  /**
   * A client's wish; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   * @param age the first number that the transaction had, when it has to be tried again
   */
  record Request(long life, long number, Optional<Txid> age, List<Item> items) {
    public Request {
      items = List.copyOf(items);
    }

    /** The same wish, as old as the first attempt, whichever attempt is reported last. */
    Request agedAtLeast(Txid first) {
      return new Request(life, number, Optional.of(age.orElse(first)), items);
    }
  }
}
