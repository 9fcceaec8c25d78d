package dev.faultline.protocols.transactions;

import java.util.List;
import java.util.Optional;

/** An operation of a transaction on one key. */
public sealed interface Item {
  String key();

  record Read(String key) implements Item {}

  record Write(String key, String value) implements Item {}

  /** Appends text to the value of a key. */
  record Append(String key, String suffix) implements Item {}

  /** Takes money from an account that has enough. */
  record Withdraw(String key, long amount) implements Item {}

  record Deposit(String key, long amount) implements Item {}

  /**
   * A step of a workflow, which takes from a balance that has enough.
   *
   * @param key the balance; the step's name if it takes nothing
   * @param amount 0 if it takes nothing, and so locks nothing
   * @param opening the value of a balance that was never written
   */
  record Take(String key, String step, long amount, long opening) implements Item {
    /** Returns the items that read or write their key. */
    public static List<Item> withKeys(List<Item> items) {
      return items.stream()
          .filter(item -> !(item instanceof Take take && take.amount() == 0))
          .toList();
    }
  }

  /**
   * Returns the value after this operation.
   *
   * @param found the value before, if any
   * @return empty if the application refuses the operation
   */
  default Optional<Optional<String>> after(Optional<String> found) {
    return switch (this) {
      case Read read -> Optional.of(found);
      case Write write -> Optional.of(Optional.of(write.value()));
      case Append append -> Optional.of(Optional.of(found.orElse("") + append.suffix()));
      case Withdraw withdraw -> account(found, -withdraw.amount());
      case Deposit deposit -> account(found, deposit.amount());
      case Take take ->
          account(found.or(() -> Optional.of(Long.toString(take.opening()))), -take.amount());
    };
  }

  /** Returns the change in the sum of all balances. */
  default long money() {
    return switch (this) {
      case Withdraw withdraw -> -withdraw.amount();
      case Deposit deposit -> deposit.amount();
      case Read read -> 0;
      case Write write -> 0;
      case Append append -> 0;
      case Take take -> 0; // no transfer between accounts
    };
  }

  private static Optional<Optional<String>> account(Optional<String> found, long change) {
    long balance = BankOperation.balance(found) + change;
    return balance < 0 ? Optional.empty() : Optional.of(Optional.of(Long.toString(balance)));
  }
}
