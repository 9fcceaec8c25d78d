package dev.faultline.protocols.orders;

import dev.faultline.service.Key;
import dev.faultline.values.About;

/** The operations of the service {@code orders}. */
public sealed interface OrdersOperation {
  /** The default initial balance: money of each customer, stock of each item. */
  long OPENING = 100;

  /** The price of one item. */
  long PRICE = 2;

  @About("Orders one unit of an item for a customer.")
  record Order(
      @Key @About("the paying customer") String customer,
      @Key @About("the item to order") String item)
      implements OrdersOperation {}

  /** An operator has fixed the cause of failing compensations. */
  @About("Resumes a customer's orders that were set aside, once the cause has been fixed.")
  record Resume(@Key @About("the customer") String customer) implements OrdersOperation {}
}
