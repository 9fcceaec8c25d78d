package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;

public sealed interface TccMessage {
  /**
   * A client's request; {@code life} is a random id of the client's incarnation, and retries reuse
   * {@code number}.
   */
  record Submit(long life, long number, OrdersOperation operation) implements TccMessage {}

  record Answer(long life, long number, OrdersResult result)
      implements TccMessage, OrderClientFactory.OrderReply {}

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

  record Reserved(Txid id, String step) implements Reply {}

  /**
   * The service refused to reserve, for lack of resources or for its own reasons. This is final.
   */
  record Refused(Txid id, String step) implements Reply {}

  record Confirmed(Txid id, String step) implements Reply {}

  /** The reservation is cancelled, and a late try will be rejected. */
  record Cancelled(Txid id, String step) implements Reply {}

  /** A service whose reservation has expired asks for the outcome of the order. */
  record Inquiry(Txid id) implements TccMessage {}
}
