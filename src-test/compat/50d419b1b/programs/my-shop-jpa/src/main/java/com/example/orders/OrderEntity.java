package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "orders")
class OrderEntity {
  @Id private String id;
  private String sku;
  private int quantity;
  private int amount;
  private String chargeId;

  void markPaid(String chargeId) {
    this.chargeId = chargeId;
  }

  Order toOrder() {
    return new Order(id, sku, quantity, amount, chargeId);
  }
}
