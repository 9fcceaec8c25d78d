package com.example.orders;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.TransactionException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/orders")
class OrderController {
  private static final Logger log = LoggerFactory.getLogger(OrderController.class);

  record OrderRequest(String sku, int quantity) {}

  private final OrderService orders;

  OrderController(OrderService orders) {
    this.orders = orders;
  }

  /** The client chooses the id, so it can repeat the request. */
  @PutMapping("/{id}")
  @ResponseStatus(HttpStatus.ACCEPTED)
  void place(@PathVariable String id, @RequestBody OrderRequest request) {
    orders.place(id, request.sku(), request.quantity());
  }

  @GetMapping("/unpaid")
  List<Order> unpaid() {
    return orders.unpaid();
  }

  @ExceptionHandler({DataAccessException.class, TransactionException.class})
  @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
  void databaseFailed(RuntimeException e) {
    log.warn("Request failed: {}", e.getMessage());
  }
}
