package com.example.orders;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedRuntimeException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Charges each order in the outbox at least once. Several instances can run side by side. */
@Component
class OutboxRelay {
  private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

  private final OutboxRepository outbox;
  private final TransactionTemplate transaction;
  private final PaymentClient payments;

  OutboxRelay(OutboxRepository outbox, TransactionTemplate transaction, PaymentClient payments) {
    this.outbox = outbox;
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
    Optional<OutboxEntry> next = outbox.findFirstByOrderById();
    next.ifPresent(this::charge);
    return next.isPresent();
  }

  private void charge(OutboxEntry entry) {
    OrderEntity order = entry.order();
    order.markPaid(payments.charge(order.toOrder()));
    outbox.delete(entry);
  }
}
