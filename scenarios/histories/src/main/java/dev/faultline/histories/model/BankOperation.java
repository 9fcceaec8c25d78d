package dev.faultline.histories.model;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An operation of Jepsen's bank workload. */
public sealed interface BankOperation {
  /** Moves money between two accounts. */
  record Transfer(String from, String to, long amount) implements BankOperation {}

  /** Reads the balances of all accounts. */
  record Read() implements BankOperation {}

  /**
   * The result of a read.
   *
   * @param byAccount a balance is empty if it was read as nil
   * @param total the sum of the other balances
   */
  record Balances(Map<String, OptionalLong> byAccount, long total) {
    private static final int MAX_SHOWN = 12;

    /** Returns the accounts whose balances pass a test. */
    List<String> accounts(Predicate<OptionalLong> test) {
      return byAccount.entrySet().stream()
          .filter(entry -> test.test(entry.getValue()))
          .map(Map.Entry::getKey)
          .toList();
    }

    String describe() {
      return byAccount.entrySet().stream()
          .limit(MAX_SHOWN)
          .map(entry ->
              entry.getKey()
                  + " "
                  + (entry.getValue().isPresent() ? entry.getValue().getAsLong() : "nil"))
          .collect(Collectors.joining(", ", "{", byAccount.size() > MAX_SHOWN ? ", …}" : "}"));
    }
  }
}
