package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import java.util.List;
import java.util.Optional;

/**
 * Adapts transaction requests and replies to the messages of a protocol.
 *
 * @param <M> those messages
 */
public interface TransactionWire<M> {
  M request(Request request);

  /** Returns the reply in a message; empty if the message is not for clients. */
  Optional<TransactionReply> reply(M message);

  /**
   * A client's request. Retries reuse {@code number}, which counts from 1.
   *
   * @param life a random id of the client's incarnation
   * @param age the id of the first attempt, if this is a retry after an abort
   */
  record Request(long life, long number, Optional<Txid> age, List<Item> items) {
    public Request {
      items = List.copyOf(items);
    }

    /** Returns a copy with this wait-die age, unless the request already has one. */
    Request withAgeIfAbsent(Txid first) {
      return new Request(life, number, Optional.of(age.orElse(first)), items);
    }
  }
}
