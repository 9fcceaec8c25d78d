package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;

/** Everything that travels between clients, the orchestrator and services. */
public sealed interface SagaMessage {
  /**
   * A client wants something; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   */
  record Submit(long life, long number, OrdersOperation operation) implements SagaMessage {}

  /** To a client: what became of it. */
  record Answer(long life, long number, OrdersResult result)
      implements SagaMessage, OrdersRpc.OrderReply {}

  /** The orchestrator wants something of a service. */
  sealed interface Request extends SagaMessage {
    Txid id();

    /** All orders before this one are over. */
    Txid oldest();
  }

  /** Carry a step out. */
  record Do(Txid id, Txid oldest, Order order, String step) implements Request {}

  /** Refuse a step, unless it is done: the order has waited for long enough. */
  record Refuse(Txid id, Txid oldest, Order order, String step) implements Request {}

  /**
   * Undo a step, whether it was carried out or not.
   *
   * @param mended what was in the way before is not any more
   */
  record Undo(Txid id, Txid oldest, Order order, String step, boolean mended) implements Request {}

  /** The order is completed, and nothing will be undone. */
  record Settle(Txid id, Txid oldest) implements Request {}

  /** A service answers. */
  sealed interface Reply extends SagaMessage {
    Txid id();
  }

  /** The step is done. */
  record Done(Txid id, String step) implements Reply {}

  /** The step is not done, and never will be. */
  record Refused(Txid id, String step) implements Reply {}

  /** The step is undone, or never will be done. */
  record Undone(Txid id, String step) implements Reply {}

  /** The step cannot be undone now. */
  record Stuck(Txid id, String step) implements Reply {}

  /** The service knows that the order is completed. */
  record Settled(Txid id) implements Reply {}
}
