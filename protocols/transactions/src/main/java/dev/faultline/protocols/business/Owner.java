package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;

/** Whose something is. */
public enum Owner {
  /** There is some of each item. */
  ITEM,
  /** Each customer has some. */
  CUSTOMER;

  /** The one that an order is about, {@code "customer k1"}: an item may be called the same. */
  String in(Order order) {
    return switch (this) {
      case ITEM -> "item " + order.item();
      case CUSTOMER -> "customer " + order.customer();
    };
  }
}
