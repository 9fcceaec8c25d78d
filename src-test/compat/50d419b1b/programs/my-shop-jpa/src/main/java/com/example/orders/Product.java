package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "products")
class Product {
  @Id private String sku;
  private int price;
  private int stock;

  int price() {
    return price;
  }

  int stock() {
    return stock;
  }

  void reserve(int quantity) {
    stock -= quantity;
  }
}
