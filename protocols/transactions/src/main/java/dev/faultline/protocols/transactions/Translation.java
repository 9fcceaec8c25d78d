package dev.faultline.protocols.transactions;

import dev.faultline.protocols.orders.OrdersService;
import java.util.List;
import java.util.Optional;

/**
 * What the operations of a service come down to, for systems that know nothing but items.
 *
 * @param <O> the operations
 * @param <R> their results
 */
public interface Translation<O, R> {
  /** The services that come down to items. */
  List<String> SERVICES = List.of(TxnService.NAME, BankService.NAME, OrdersService.NAME);

  /**
   * The one of a service.
   *
   * @param protocol that offers the {@link #SERVICES}, for the message
   * @throws IllegalArgumentException when it is none of them
   */
  static Translation<?, ?> of(String service, String protocol) {
    return switch (service) {
      case TxnService.NAME -> new TxnTranslation();
      case BankService.NAME -> new BankTranslation();
      case OrdersService.NAME -> new OrdersTranslation();
      default ->
          throw new IllegalArgumentException(protocol + " offers no service '" + service + "'");
    };
  }

  /** What an operation does, in this order. */
  List<Item> items(O operation);

  /**
   * What its client is told.
   *
   * @param seen under each key, in any order; empty when the business refused
   */
  R result(O operation, Optional<List<Seen>> seen);

  /** What was found under a key. */
  static Optional<String> at(String key, List<Seen> seen) {
    for (Seen each : seen) {
      if (each.key().equals(key)) {
        return each.value();
      }
    }
    return Optional.empty();
  }
}
