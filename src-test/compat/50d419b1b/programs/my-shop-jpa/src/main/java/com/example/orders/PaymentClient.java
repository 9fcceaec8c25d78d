package com.example.orders;

import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
class PaymentClient {

  record ChargeRequest(String orderId, int amount) {}

  record Charge(String id) {}

  private final RestClient http;
  private final Bug bug;

  PaymentClient(
      RestClient.Builder builder, @Value("${payments.url}") String url, @Value("${bug}") Bug bug) {
    this.http = builder.baseUrl(url).build();
    this.bug = bug;
  }

  /** Returns the id of the charge. The provider charges once for each idempotency key. */
  String charge(Order order) {
    String key = bug == Bug.NEW_KEY ? UUID.randomUUID().toString() : "order-" + order.id();
    return http.post()
        .uri("/charges")
        .header("Idempotency-Key", key)
        .contentType(MediaType.APPLICATION_JSON)
        .body(new ChargeRequest(order.id(), order.amount()))
        .retrieve()
        .body(Charge.class)
        .id();
  }
}
