package dev.faultline.protocols.choreography;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;

/** Something that happened to an order, for everybody to hear who has to do with it. */
public sealed interface Event {
  Txid id();

  /** A customer wants something. */
  record Placed(Txid id, Order order) implements Event {}

  /** A service did something about a step. */
  sealed interface OfService extends Event {
    String step();
  }

  /** The step is done. */
  record Done(Txid id, String step) implements OfService {}

  /** The step is not done, and never will be. */
  record Refused(Txid id, String step) implements OfService {}

  /** The step is undone, or never will be done. */
  record Undone(Txid id, String step) implements OfService {}

  /** Nobody can undo the step until somebody has mended something. */
  record Stuck(Txid id, String step) implements OfService {}

  /** A step takes too long. Whoever decides about the order gives it up, if it still can. */
  record Late(Txid id, String step) implements Event {}

  /** What was in the way of undoing is mended. */
  record Resumed(Txid id) implements Event {}

  /** Nothing will happen to the order any more. */
  record Ended(Txid id, boolean completed) implements Event {}
}
