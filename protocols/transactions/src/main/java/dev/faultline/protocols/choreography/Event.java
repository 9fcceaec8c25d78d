package dev.faultline.protocols.choreography;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;

/** A domain event of an order, which is published to all participants. */
public sealed interface Event {
  Txid id();

  record Placed(Txid id, Order order) implements Event {}

  /** A service executed, refused or compensated a step, or failed to compensate it. */
  sealed interface OfService extends Event {
    String step();
  }

  record Done(Txid id, String step) implements OfService {}

  /** The step was refused and will never be executed. */
  record Refused(Txid id, String step) implements OfService {}

  /** The step has been compensated, or will never be executed. */
  record Undone(Txid id, String step) implements OfService {}

  /** The compensation of the step fails until the order is resumed. */
  record Stuck(Txid id, String step) implements OfService {}

  /** A step timed out. The order is abandoned, unless its pivot has been executed. */
  record Late(Txid id, String step) implements Event {}

  /** An operator resumed the order, so its compensations no longer fail. */
  record Resumed(Txid id) implements Event {}

  /** The order is completed or fully compensated. */
  record Ended(Txid id, boolean completed) implements Event {}
}
