package com.example.orders;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.server.ResponseStatusException;

@Service
class OrderService {

  record Product(String sku, int price, int stock) {}

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final Bug bug;

  OrderService(JdbcClient jdbc, TransactionTemplate transaction, @Value("${bug}") Bug bug) {
    this.jdbc = jdbc;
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
    return jdbc.sql("select * from orders where charge_id is null order by id limit 20")
        .query(Order.class)
        .list();
  }

  /** Returns whether the order is new. */
  private boolean store(String id, String sku, int quantity) {
    String lock = bug == Bug.LOST_UPDATE ? "" : " for update";
    Product product =
        jdbc.sql("select * from products where sku = ?" + lock)
            .param(sku)
            .query(Product.class)
            .optional()
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no such sku"));
    int inserted =
        jdbc.sql(
                """
                insert into orders (id, sku, quantity, amount) values (?, ?, ?, ?)
                on conflict (id) do nothing""")
            .params(id, sku, quantity, quantity * product.price())
            .update();
    if (inserted == 0) {
      return false;
    }
    if (quantity < 1 || quantity > product.stock()) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "this quantity is not available");
    }
    jdbc.sql("update products set stock = ? where sku = ?")
        .params(product.stock() - quantity, sku)
        .update();
    return true;
  }

  private void enqueueCharge(String orderId) {
    jdbc.sql("insert into outbox (order_id) values (?)").param(orderId).update();
  }
}
