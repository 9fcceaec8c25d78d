package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import java.util.Optional;

/**
 * Adapts client requests and responses to the messages of a protocol.
 *
 * @param <M> those messages
 * @deprecated Use {@link OrderClientFactory} instead.
 */
@Deprecated
public interface OrdersWire<M> {
  M request(Request request);

  /** Returns the response in a message; empty if the message is not for clients. */
  Optional<Answer> answer(M message);

  /**
   * A client's request; {@code life} is a random id of the client's incarnation, and retries reuse
   * {@code number}.
   */
  record Request(long life, long number, OrdersOperation operation) {}

  record Answer(long life, long number, OrdersResult result) {}
}
