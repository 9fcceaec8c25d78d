package com.example.orders;

/** An order. Its amount is in cents, and its charge id is null until it is paid. */
record Order(String id, String sku, int quantity, int amount, String chargeId) {}
