package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;

/** The entity to which a balance belongs. */
public enum Owner {
  ITEM,
  CUSTOMER;

  /**
   * Returns the owner of a balance in an order, such as {@code "customer k1"}. The prefix is needed
   * because an item and a customer may have the same key.
   */
  String in(Order order) {
    return switch (this) {
      case ITEM -> "item " + order.item();
      case CUSTOMER -> "customer " + order.customer();
    };
  }
}
