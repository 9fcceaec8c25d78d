package dev.faultline.protocols.transactions;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** The operations of the service {@code bank}. Every account starts with the same balance. */
public sealed interface BankOperation {
  long OPENING = 100;

  @About("Transfers money between two accounts if the balance is sufficient.")
  record Transfer(
      @Key @About("the account to debit") String from,
      @Key @About("the account to credit") String to,
      @About("the amount, at least 1") long amount)
      implements BankOperation {
    public Transfer {
      if (amount < 1) {
        throw new IllegalArgumentException("amount must be at least 1, got " + amount);
      }
    }
  }

  @About("Reads the balances of several accounts atomically.")
  record Audit(@Key @About("the accounts, at least one") List<String> accounts)
      implements BankOperation {
    public Audit {
      accounts = List.copyOf(accounts);
      if (accounts.isEmpty()) {
        throw new IllegalArgumentException("an audit must name at least one account");
      }
    }
  }

  /** Parses a stored balance; an absent value is the initial balance. */
  static long balance(Optional<String> stored) {
    return stored.map(Long::parseLong).orElse(OPENING);
  }
}
