package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;

/** The entity to which a balance belongs. */
public enum Owner {
  /** Each item has its own balance. */
  ITEM,
  /** Each customer has its own balance. */
  CUSTOMER;

  /**
   * Returns the owner for an order, such as {@code "customer k1"}; an item may have the same key.
   */
  String in(Order order) {
    return switch (this) {
      case ITEM -> "item " + order.item();
      case CUSTOMER -> "customer " + order.customer();
    };
  }
}
