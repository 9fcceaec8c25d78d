package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

/** An order that has yet to be charged. */
@Entity
@Table(name = "outbox")
class OutboxEntry {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  @ManyToOne(fetch = FetchType.LAZY, optional = false)
  private OrderEntity order;

  protected OutboxEntry() {}

  OutboxEntry(OrderEntity order) {
    this.order = order;
  }

  OrderEntity order() {
    return order;
  }
}
