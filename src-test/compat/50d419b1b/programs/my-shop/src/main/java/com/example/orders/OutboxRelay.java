package com.example.orders;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Charges each order in the outbox at least once. Several instances can run side by side. */
@Component
class OutboxRelay {
  private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final PaymentClient payments;

  OutboxRelay(JdbcClient jdbc, TransactionTemplate transaction, PaymentClient payments) {
    this.jdbc = jdbc;
    this.transaction = transaction;
    this.payments = payments;
  }

  @Scheduled(fixedDelay = 250)
  void drain() {
    try {
      boolean hasCharged;
      do {
        hasCharged = transaction.execute(status -> chargeNext());
      } while (hasCharged);
    } catch (NestedRuntimeException e) {
      log.warn("Relay failed, will retry: {}", e.getMessage());
    }
  }

  /** If the charge fails, the rollback puts its row back into the outbox. */
  private boolean chargeNext() {
    Optional<String> next =
        jdbc.sql(
                """
                delete from outbox
                where id = (select id from outbox order by id limit 1 for update skip locked)
                returning order_id""")
            .query(String.class)
            .optional();
    next.ifPresent(this::charge);
    return next.isPresent();
  }

  private void charge(String orderId) {
    Order order =
        jdbc.sql("select * from orders where id = ?").param(orderId).query(Order.class).single();
    String chargeId = payments.charge(order);
    jdbc.sql("update orders set charge_id = ? where id = ?").params(chargeId, orderId).update();
  }
}
