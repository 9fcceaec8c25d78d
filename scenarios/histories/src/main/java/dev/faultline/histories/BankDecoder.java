package dev.faultline.histories;

import dev.faultline.histories.model.BankChecker;
import dev.faultline.histories.model.BankOperation;
import dev.faultline.histories.syntax.Interner;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decodes read and transfer of Jepsen's bank. Accounts are compared as text, because JSON turns
 * those that are keys of a map into strings.
 */
final class BankDecoder implements JepsenOperationDecoder {
  private static final Record READ = new BankOperation.Read();

  private final Interner interner = new Interner();
  private final BankChecker checker;

  BankDecoder(HistoryReaderOptions options) {
    checker =
        new BankChecker(
            options.totalAmount,
            options.accounts,
            options.has(HistoryReaderOptions.NEGATIVE_BALANCES));
  }

  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "read" -> READ;
      case "transfer" -> {
        Map<?, ?> fields =
            ParsedValueHelpers.map(event.value(), "a map with the keys 'from', 'to' and 'amount'");
        yield new BankOperation.Transfer(
            account(ParsedValueHelpers.field(fields, "from")),
            account(ParsedValueHelpers.field(fields, "to")),
            money(ParsedValueHelpers.field(fields, "amount"), "the amount"));
      }
      default -> throw JepsenOperationDecoder.unknownFunction(event, "read", "transfer");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (!(request instanceof BankOperation.Read)) {
      return DONE;
    }
    Map<String, OptionalLong> balances = new LinkedHashMap<>();
    switch (event.value()) {
      // As in Jepsen, this is a read of no accounts.
      case null -> {}
      // Older tests return the balances in the order of the accounts.
      case List<?> list ->
          list.forEach(value -> balances.put(account(balances.size()), balance(value)));
      case Object other ->
          ParsedValueHelpers.map(other, "a map from accounts to balances")
              .forEach((name, value) -> balances.put(account(name), balance(value)));
    }
    return new Outcome.Ok<>(new BankOperation.Balances(balances, total(balances)));
  }

  @Override
  public HistorySpecification specification() {
    return new HistorySpecification(Optional.empty(), List.of(checker), false);
  }

  private String account(@Nullable Object name) {
    return interner.intern(ParsedValueHelpers.scalar(name, "an account").toString());
  }

  private static OptionalLong balance(@Nullable Object value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(money(value, "a balance"));
  }

  /** SQL drivers return whole numbers as decimals too. */
  private static long money(@Nullable Object value, String what) {
    if (value instanceof Number number && !(value instanceof Long)) {
      try {
        return new BigDecimal(number.toString()).longValueExact();
      } catch (ArithmeticException | NumberFormatException e) {
        throw ParsedValueHelpers.expected("a 64-bit integer as " + what, value);
      }
    }
    return ParsedValueHelpers.integer(value, what);
  }

  private static long total(Map<String, OptionalLong> balances) {
    try {
      return balances.values().stream().mapToLong(each -> each.orElse(0)).reduce(0, Math::addExact);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("the sum of the balances must fit in a 64-bit integer", e);
    }
  }
}
