package com.example.orders;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.server.ResponseStatusException;

@Service
class OrderService {

  private final ProductRepository products;
  private final OrderRepository orders;
  private final OutboxRepository outbox;
  private final TransactionTemplate transaction;
  private final Bug bug;

  OrderService(
      ProductRepository products,
      OrderRepository orders,
      OutboxRepository outbox,
      TransactionTemplate transaction,
      @Value("${bug}") Bug bug) {
    this.products = products;
    this.orders = orders;
    this.outbox = outbox;
    this.transaction = transaction;
    this.bug = bug;
  }

  /** Reserves the stock, and stores the order with its outbox row. A repetition does nothing. */
  void place(String id, String sku, int quantity) {
    if (bug == Bug.DUAL_WRITE) {
      if (transaction.execute(status -> store(id, sku, quantity))) {
        enqueueCharge(id);
      }
      return;
    }
    transaction.executeWithoutResult(
        status -> {
          if (store(id, sku, quantity)) {
            enqueueCharge(id);
          }
        });
  }

  List<Order> unpaid() {
    return orders.findTop20ByChargeIdIsNullOrderById().stream().map(OrderEntity::toOrder).toList();
  }

  /** Returns whether the order is new. */
  private boolean store(String id, String sku, int quantity) {
    Product product =
        (bug == Bug.LOST_UPDATE ? products.findById(sku) : products.findLockedBySku(sku))
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no such sku"));
    int inserted = orders.insertIfAbsent(id, sku, quantity, quantity * product.price());
    if (inserted == 0) {
      return false;
    }
    if (quantity < 1 || quantity > product.stock()) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "this quantity is not available");
    }
    product.reserve(quantity);
    return true;
  }

  private void enqueueCharge(String orderId) {
    outbox.save(new OutboxEntry(orders.getReferenceById(orderId)));
  }
}
