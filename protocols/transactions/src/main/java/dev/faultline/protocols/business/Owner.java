package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;

/** The entity to which a balance belongs. */
public enum Owner {
  /** Each item has its own balance. */
  ITEM,
  /** Each customer has its own balance. */
  CUSTOMER;

  /**
   * Returns the name of the balance's owner in an order, such as {@code "customer k1"}. The name
   * includes the kind of owner, because an item may have the same key as a customer.
   */
  String in(Order order) {
    return switch (this) {
      case ITEM -> "item " + order.item();
      case CUSTOMER -> "customer " + order.customer();
    };
  }
}
