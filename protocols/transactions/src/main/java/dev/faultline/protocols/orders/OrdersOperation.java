package dev.faultline.protocols.orders;

import dev.faultline.service.Key;
import dev.faultline.values.About;

/** What clients ask of a shop. */
public sealed interface OrdersOperation {
  /** What there is of everything at first: money of each customer, pieces of each item. */
  long OPENING = 100;

  /** What a piece costs. */
  long PRICE = 2;

  /** A customer wants an item. */
  @About("Orders a piece of an item for a customer.")
  record Order(
      @Key @About("the customer, who pays") String customer,
      @Key @About("the item that is wanted") String item)
      implements OrdersOperation {}

  /** Somebody has mended what kept orders from being undone. */
  @About("Goes on with a customer's orders that were set aside, for what kept them is mended.")
  record Resume(@Key @About("the customer") String customer) implements OrdersOperation {}
}
