package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;

/** Everything that travels between clients, the coordinator and services. */
public sealed interface TccMessage {
  /**
   * A client wants something; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   */
  record Submit(long life, long number, OrdersOperation operation) implements TccMessage {}

  /** To a client: what became of it. */
  record Answer(long life, long number, OrdersResult result)
      implements TccMessage, OrdersRpc.OrderReply {}

  /** The coordinator has something to say to a service. */
  sealed interface Request extends TccMessage {
    Txid id();

    /** All orders before this one are over. */
    Txid oldest();
  }

  /** Reserve what a step takes. */
  record Try(Txid id, Txid oldest, Order order, String step) implements Request {}

  /** The order is decided: what is reserved is gone. */
  record Confirm(Txid id, Txid oldest, String step) implements Request {}

  /** Give back what is reserved, if anything is, and reserve nothing any more. */
  record Cancel(Txid id, Txid oldest, Order order, String step) implements Request {}

  /** The coordinator knows of no such order: nobody will ever confirm it. */
  record Unknown(Txid id, Txid oldest) implements Request {}

  /** A service says how far it is with a step. */
  sealed interface Reply extends TccMessage {
    Txid id();

    String step();
  }

  /** What the step takes is reserved. */
  record Reserved(Txid id, String step) implements Reply {}

  /** Nothing is reserved, and never will be: there is too little, or the service does not want. */
  record Refused(Txid id, String step) implements Reply {}

  /** The step is done for good. */
  record Confirmed(Txid id, String step) implements Reply {}

  /** Nothing is reserved any more, and never will be. */
  record Cancelled(Txid id, String step) implements Reply {}

  /** A service has held something for long, and asks how the order ended. */
  record Inquiry(Txid id) implements TccMessage {}
}
