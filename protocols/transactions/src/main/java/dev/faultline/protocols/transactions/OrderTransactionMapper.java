package dev.faultline.protocols.transactions;

import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import dev.faultline.protocols.orders.OrdersResult.Resumed;
import java.util.List;
import java.util.Optional;

/**
 * Translates an order to one transaction over its four services. The key suffixes place each
 * service on its own server. Each withdrawal has a matching deposit, so totals are conserved.
 */
public final class OrderTransactionMapper
    implements TransactionMapper<OrdersOperation, OrdersResult> {
  @Override
  public List<Item> items(OrdersOperation operation) {
    return switch (operation) {
      case Order(String customer, String item) ->
          List.of(
              new Item.Deposit(customer + "/spent/1", OrdersOperation.PRICE),
              new Item.Withdraw(money(customer), OrdersOperation.PRICE),
              new Item.Withdraw(item + "/stock/3", 1),
              new Item.Deposit(item + "/shipped/4", 1));
      case Resume(String customer) -> List.of(new Item.Read(money(customer)));
    };
  }

  private static String money(String customer) {
    return customer + "/money/2";
  }

  /**
   * Returns the result of an operation. Resuming always finds no orders: an aborted transaction has
   * no effect, so no order is ever set aside.
   */
  @Override
  public OrdersResult result(OrdersOperation operation, Optional<List<Seen>> seen) {
    return switch (operation) {
      case Order order when seen.isPresent() -> new Completed();
      case Order order -> new Refused("a service");
      case Resume resume -> new Resumed(0);
    };
  }
}
