package dev.faultline.protocols.transactions;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** The operations of the service {@code bank}. Every account starts with the same balance. */
public sealed interface BankOperation {
  long OPENING = 100;

  @About("Moves money from one account to another, if there is enough.")
  record Transfer(
      @Key @About("the account that pays") String from,
      @Key @About("the account that gets it") String to,
      @About("how much, at least 1") long amount)
      implements BankOperation {
    public Transfer {
      if (amount < 1) {
        throw new IllegalArgumentException("amount is at least 1, got " + amount);
      }
    }
  }

  @About("Reads the balances of several accounts at one moment.")
  record Audit(@Key @About("the accounts, at least one") List<String> accounts)
      implements BankOperation {
    public Audit {
      accounts = List.copyOf(accounts);
      if (accounts.isEmpty()) {
        throw new IllegalArgumentException("an audit has at least one account");
      }
    }
  }

  /** Parses a stored balance; an absent value is the initial balance. */
  static long balance(Optional<String> stored) {
    return stored.map(Long::parseLong).orElse(OPENING);
  }
}
