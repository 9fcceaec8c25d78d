package dev.faultline.protocols.transactions;

import dev.faultline.protocols.orders.OrdersService;
import java.util.List;
import java.util.Optional;

/**
 * Translates the operations of a service to {@link Item}s, which commit protocols execute.
 *
 * @param <O> the operations
 * @param <R> their results
 */
public interface TransactionMapper<O, R> {
  /** The services that have a translation. */
  List<String> SERVICES =
      List.of(TxnService.NAME, BankService.NAME, OrdersService.NAME, ListAppendService.NAME);

  /**
   * Returns the translation of a service.
   *
   * @param protocol the protocol's name, for the error message
   * @throws IllegalArgumentException if the service is not one of {@link #SERVICES}
   */
  static TransactionMapper<?, ?> of(String service, String protocol) {
    return switch (service) {
      case TxnService.NAME -> new KvTransactionMapper();
      case BankService.NAME -> new BankTransactionMapper();
      case OrdersService.NAME -> new OrderTransactionMapper();
      case ListAppendService.NAME -> new ListAppendTransactionMapper();
      default ->
          throw new IllegalArgumentException(protocol + " offers no service '" + service + "'");
    };
  }

  /** Returns the items of an operation, in execution order. */
  List<Item> items(O operation);

  /**
   * Returns the result for the client.
   *
   * @param seen the values that were read, in any order; empty if the application refused
   */
  R result(O operation, Optional<List<Seen>> seen);

  /**
   * Returns the result of a transaction that was rolled back because of one of its steps.
   *
   * @param timedOut false if the step refused
   */
  default R failure(O operation, String step, boolean timedOut) {
    return result(operation, Optional.empty());
  }

  /** Returns the value that was read for a key. */
  static Optional<String> at(String key, List<Seen> seen) {
    for (Seen each : seen) {
      if (each.key().equals(key)) {
        return each.value();
      }
    }
    return Optional.empty();
  }
}
