package dev.faultline.histories.model;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.InvalidHistoryException;
import dev.faultline.histories.model.BankOperation.Balances;
import dev.faultline.histories.model.BankOperation.Transfer;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the invariants of {@code jepsen.tests.bank} in every successful read. Snapshot isolation
 * keeps them, because a transfer writes both accounts that it reads.
 *
 * @param total the sum of all balances; if empty, the one that most reads found
 * @param accounts if empty, those of the transfers and those that most reads found
 */
public record BankChecker(
    OptionalLong total, Optional<Set<String>> accounts, boolean allowsNegativeBalances)
    implements HistoryChecker {
  private static final int MAX_ACCOUNTS_SHOWN = 12;

  /** The errors by Jepsen's names. As there, a read counts only for the first that it has. */
  private enum Anomaly {
    UNEXPECTED_KEY("unexpected-key", "Unexpected account"),
    NIL_BALANCE("nil-balance", "Nil balance"),
    WRONG_TOTAL("wrong-total", "Wrong total"),
    NEGATIVE_VALUE("negative-value", "Negative balance");

    final String type;
    final String title;

    Anomaly(String type, String title) {
      this.type = type;
      this.title = title;
    }
  }

  private record Reading(Operation operation, Balances balances) {}

  /** What reads must find, with the read from which it was guessed, unless it was stated. */
  private record Expected<T>(T value, Optional<Reading> source) {}

  @Override
  public List<ConsistencyModel> models() {
    return List.of(ConsistencyModel.SNAPSHOT_ISOLATION);
  }

  /** Says what is checked, which is less than snapshot isolation demands. */
  public String scope() {
    return "only the invariants of Jepsen's bank: in each read, known accounts, the right total,"
        + (allowsNegativeBalances ? " and no nil balance" : " and no nil or negative balance");
  }

  @Override
  public HistoryReport check(List<Operation> history, ConsistencyModel model) {
    accounts.ifPresent(stated -> history.forEach(each -> requireStatedAccounts(each, stated)));
    List<Reading> reads = reads(history);
    boolean foundNoAccount = reads.stream().allMatch(read -> read.balances.byAccount().isEmpty());
    if (reads.isEmpty() || (foundNoAccount && total.isEmpty())) {
      return HistoryReport.undecided(model, 0, "no read returned the balances");
    }
    Expected<Set<String>> known = expectedAccounts(history, reads);
    Expected<Long> sum = expectedTotal(reads, known.value);
    Map<Anomaly, List<Reading>> errors = new EnumMap<>(Anomaly.class);
    for (Reading read : reads) {
      anomaly(read.balances, known.value, sum.value)
          .ifPresent(type -> errors.computeIfAbsent(type, absent -> new ArrayList<>()).add(read));
    }
    List<Finding> findings = new ArrayList<>();
    errors.forEach((type, wrong) -> findings.add(finding(type, wrong, known, sum)));
    HistoryReport report = HistoryReport.of(model, reads.size(), findings);
    if (total.isEmpty()) {
      report =
          report.withWarning(
              "Guessed the total " + sum.value + " from the reads; set it with --total-amount.");
    }
    if (accounts.isEmpty()) {
      report =
          report.withWarning(
              "Guessed the " + name(known.value) + " from the history; set them with --accounts.");
    }
    return errors.containsKey(Anomaly.NEGATIVE_VALUE)
        ? report.withWarning("If transfers may overdraw an account, use --negative-balances.")
        : report;
  }

  /** The test chose the accounts of a transfer, so an unknown one is no fault of the database. */
  private static void requireStatedAccounts(Operation operation, Set<String> stated) {
    if (operation.operation() instanceof Transfer transfer) {
      for (String account : List.of(transfer.from(), transfer.to())) {
        if (!stated.contains(account)) {
          throw new InvalidHistoryException(
              operation,
              "--accounts must list every account, separated by commas; this transfer names "
                  + account
                  + ", but the option has only the "
                  + name(stated));
        }
      }
    }
  }

  private static List<Reading> reads(List<Operation> history) {
    return history.stream()
        .sorted(Comparator.comparingLong(Operation::invoked).thenComparingLong(Operation::id))
        .flatMap(each ->
            each.outcome() instanceof Outcome.Ok<?>(Balances balances)
                ? Stream.of(new Reading(each, balances))
                : Stream.empty())
        .toList();
  }

  /** A transfer may create an account, but one that no transfer names is in every read or none. */
  private Expected<Set<String>> expectedAccounts(List<Operation> history, List<Reading> reads) {
    if (accounts.isPresent()) {
      return new Expected<>(accounts.get(), Optional.empty());
    }
    Set<String> known = new LinkedHashSet<>();
    for (Operation operation : history) {
      if (operation.operation() instanceof Transfer transfer) {
        known.add(transfer.from());
        known.add(transfer.to());
      }
    }
    // A read with the wrong total may have lost accounts, which would make the others unexpected.
    long sum = total.orElseGet(() -> typical(reads, Balances::total).balances.total());
    List<Reading> whole = reads.stream().filter(read -> read.balances.total() == sum).toList();
    Reading typical =
        typical(whole.isEmpty() ? reads : whole, balances -> balances.byAccount().keySet());
    known.addAll(typical.balances.byAccount().keySet());
    return new Expected<>(known, Optional.of(typical));
  }

  private Expected<Long> expectedTotal(List<Reading> reads, Set<String> known) {
    if (total.isPresent()) {
      return new Expected<>(total.getAsLong(), Optional.empty());
    }
    List<Reading> complete =
        reads.stream()
            .filter(read -> read.balances.byAccount().keySet().equals(known))
            .filter(read -> read.balances.accounts(OptionalLong::isEmpty).isEmpty())
            .toList();
    Reading typical = typical(complete.isEmpty() ? reads : complete, Balances::total);
    return new Expected<>(typical.balances.total(), Optional.of(typical));
  }

  /** Returns the first read with the most frequent value of a property; a tie goes to the first. */
  private static Reading typical(List<Reading> reads, Function<Balances, Object> property) {
    Map<Object, List<Reading>> groups = new LinkedHashMap<>();
    for (Reading read : reads) {
      groups.computeIfAbsent(property.apply(read.balances), absent -> new ArrayList<>()).add(read);
    }
    return Collections.max(groups.values(), Comparator.comparingInt(List::size)).getFirst();
  }

  private Optional<Anomaly> anomaly(Balances read, Set<String> known, long sum) {
    if (!known.containsAll(read.byAccount().keySet())) {
      return Optional.of(Anomaly.UNEXPECTED_KEY);
    }
    if (!read.accounts(OptionalLong::isEmpty).isEmpty()) {
      return Optional.of(Anomaly.NIL_BALANCE);
    }
    if (read.total() != sum) {
      return Optional.of(Anomaly.WRONG_TOTAL);
    }
    return allowsNegativeBalances || overdrawn(read).isEmpty()
        ? Optional.empty()
        : Optional.of(Anomaly.NEGATIVE_VALUE);
  }

  private static List<String> overdrawn(Balances read) {
    return read.accounts(balance -> balance.orElse(0) < 0);
  }

  private static Finding finding(
      Anomaly anomaly, List<Reading> wrong, Expected<Set<String>> known, Expected<Long> sum) {
    Balances read = wrong.getFirst().balances;
    List<Reading> witnesses = new ArrayList<>(wrong.subList(0, 1));
    String summary =
        switch (anomaly) {
          case UNEXPECTED_KEY -> {
            known.source.ifPresent(witnesses::add);
            Set<String> unexpected = new LinkedHashSet<>(read.byAccount().keySet());
            unexpected.removeAll(known.value);
            yield "the "
                + name(unexpected)
                + (known.source.isPresent()
                    ? ", which O2 did not find and no transfer names"
                    : ", but the bank has only the " + name(known.value));
          }
          case NIL_BALANCE -> "no balance in the " + name(read.accounts(OptionalLong::isEmpty));
          case WRONG_TOTAL -> {
            sum.source.ifPresent(witnesses::add);
            yield "a total of "
                + read.total()
                + (sum.source.isPresent() ? ", but O2 found " : ", but the bank holds ")
                + sum.value
                + ", and no transfer changes the total";
          }
          case NEGATIVE_VALUE -> "a negative balance in the " + name(overdrawn(read));
        };
    return new Finding(
        anomaly.type,
        anomaly.title,
        "O1 found " + summary + ".",
        wrong.size(),
        witnesses(witnesses),
        List.of());
  }

  private static List<Finding.Witness> witnesses(List<Reading> reads) {
    List<Finding.Witness> witnesses = new ArrayList<>();
    for (Reading read : reads) {
      witnesses.add(
          new Finding.Witness(
              "O" + (witnesses.size() + 1),
              read.operation,
              List.of("read " + read.balances.describe())));
    }
    return witnesses;
  }

  /** Returns a phrase such as "accounts 0, 1, 2"; shorter names come first, to order numbers. */
  private static String name(Collection<String> accounts) {
    int more = accounts.size() - MAX_ACCOUNTS_SHOWN;
    return NumberFormats.plural(accounts.size(), "account ", "accounts ")
        + accounts.stream()
            .sorted(Comparator.comparingInt(String::length).thenComparing(Function.identity()))
            .limit(MAX_ACCOUNTS_SHOWN)
            .collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }
}
