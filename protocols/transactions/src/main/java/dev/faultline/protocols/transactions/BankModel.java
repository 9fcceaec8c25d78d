package dev.faultline.protocols.transactions;

import dev.faultline.check.Model;
import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.protocols.transactions.BankResult.Balances;
import dev.faultline.protocols.transactions.BankResult.Transferred;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The sequential model of a bank. Its state holds the accounts that have been used. */
final class BankModel implements Model<ImmutableKeyValueState<Long>, BankOperation, BankResult> {
  private static final String ALL = "all accounts";

  @Override
  public ImmutableKeyValueState<Long> initial() {
    return ImmutableKeyValueState.none();
  }

  @Override
  public Optional<ImmutableKeyValueState<Long>> step(
      ImmutableKeyValueState<Long> state, BankOperation operation, BankResult result) {
    return result(operation, account -> balance(state, account)).equals(result)
        ? Optional.of(stepUnseen(state, operation))
        : Optional.empty();
  }

  /** Returns what an operation returns when the accounts have these balances. */
  static BankResult result(BankOperation operation, Function<String, Long> balances) {
    return switch (operation) {
      case Transfer transfer ->
          new Transferred(balances.apply(transfer.from()) >= transfer.amount());
      case Audit(List<String> accounts) -> new Balances(accounts.stream().map(balances).toList());
    };
  }

  @Override
  public ImmutableKeyValueState<Long> stepUnseen(
      ImmutableKeyValueState<Long> state, BankOperation operation) {
    return operation instanceof Transfer transfer && hasEnough(state, transfer)
        ? after(state, transfer)
        : state;
  }

  private static ImmutableKeyValueState<Long> after(
      ImmutableKeyValueState<Long> state, Transfer transfer) {
    ImmutableKeyValueState<Long> paid =
        state.with(transfer.from(), balance(state, transfer.from()) - transfer.amount());
    return paid.with(transfer.to(), balance(paid, transfer.to()) + transfer.amount());
  }

  private static boolean hasEnough(ImmutableKeyValueState<Long> state, Transfer transfer) {
    return result(transfer, account -> balance(state, account)).equals(new Transferred(true));
  }

  private static long balance(ImmutableKeyValueState<Long> state, String account) {
    return state.get(account).orElse(BankOperation.OPENING);
  }

  @Override
  public Object partition(BankOperation operation) {
    return ALL;
  }

  @Override
  public Effect<ImmutableKeyValueState<Long>> effect(
      BankOperation operation, Optional<BankResult> result) {
    boolean moves = operation instanceof Transfer;
    boolean refused = result.equals(Optional.of(new Transferred(false)));
    return moves && !refused
        ? new Effect.Varies<>(state -> true, state -> Optional.empty())
        : new Effect.Nothing<>();
  }

  @Override
  public long words(ImmutableKeyValueState<Long> state) {
    return TxnModel.WORDS_PER_KEY * (1L + state.size());
  }

  @Override
  public String describe(BankOperation operation, Optional<BankResult> result) {
    return switch (operation) {
      case Transfer(String from, String to, long amount) -> {
        String what = amount + " from " + from + " to " + to;
        yield result
            .map(told ->
                told.equals(new Transferred(true))
                    ? "moved " + what
                    : "was told that there is too little to move " + what)
            .orElse("asked to move " + what);
      }
      case Audit(List<String> accounts) ->
          result.orElse(null) instanceof Balances(List<Long> balances)
              ? "found " + balances + " on " + accounts
              : "asked what is on " + accounts;
    };
  }
}
