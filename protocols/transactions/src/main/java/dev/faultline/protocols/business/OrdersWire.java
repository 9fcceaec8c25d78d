package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import java.util.Optional;

/**
 * How clients' wishes, and the answers to them, travel in the messages of a protocol.
 *
 * @param <M> those messages
 * @deprecated Use {@link OrdersRpc} instead.
 */
@Deprecated
public interface OrdersWire<M> {
  /** Asks a server for something. */
  M request(Request request);

  /** What a message tells a client; empty when it is not for clients. */
  Optional<Answer> answer(M message);

  /**
   * A client's wish; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   */
  record Request(long life, long number, OrdersOperation operation) {}

  /** What became of it. */
  record Answer(long life, long number, OrdersResult result) {}
}
