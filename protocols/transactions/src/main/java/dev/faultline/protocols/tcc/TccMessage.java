package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;

/** The messages between clients, the coordinator and services. */
public sealed interface TccMessage {
  /**
   * A client's request. Retries carry the same number.
   *
   * @param life a random id of the client's incarnation; each incarnation numbers its requests from
   *     1
   */
  record Submit(long life, long number, OrdersOperation operation) implements TccMessage {}

  /** The response to a client's request. */
  record Answer(long life, long number, OrdersResult result)
      implements TccMessage, OrdersRpc.OrderReply {}

  /** A request from the coordinator to a service. */
  sealed interface Request extends TccMessage {
    Txid id();

    /** Returns the low-water mark: all earlier orders have ended. */
    Txid oldest();
  }

  /** Asks a service to reserve the resources of a step. */
  record Try(Txid id, Txid oldest, Order order, String step) implements Request {}

  /** Asks a service to make its reservation final. */
  record Confirm(Txid id, Txid oldest, String step) implements Request {}

  /** Asks a service to release its reservation, if any, and to reject a late try. */
  record Cancel(Txid id, Txid oldest, Order order, String step) implements Request {}

  /** The coordinator has no record of the order, so it will never be confirmed. */
  record Unknown(Txid id, Txid oldest) implements Request {}

  /** A service's reply with the state of a step. */
  sealed interface Reply extends TccMessage {
    Txid id();

    String step();
  }

  /** The resources of the step are reserved. */
  record Reserved(Txid id, String step) implements Reply {}

  /**
   * The service refused to reserve, for lack of resources or for its own reasons. This is final.
   */
  record Refused(Txid id, String step) implements Reply {}

  /** The reservation is confirmed. */
  record Confirmed(Txid id, String step) implements Reply {}

  /** The reservation is cancelled, and a late try will be rejected. */
  record Cancelled(Txid id, String step) implements Reply {}

  /** A service whose reservation has expired asks for the outcome of the order. */
  record Inquiry(Txid id) implements TccMessage {}
}
