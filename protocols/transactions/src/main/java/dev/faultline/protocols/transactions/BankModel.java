package dev.faultline.protocols.transactions;

import dev.faultline.check.Model;
import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.protocols.transactions.BankResult.Balances;
import dev.faultline.protocols.transactions.BankResult.Transferred;
import java.util.List;
import java.util.Optional;

/** The sequential model of a bank. Its state holds the accounts that have been used. */
final class BankModel implements Model<Contents<Long>, BankOperation, BankResult> {
  private static final String ALL = "all accounts";

  @Override
  public Contents<Long> initial() {
    return Contents.none();
  }

  @Override
  public Optional<Contents<Long>> step(
      Contents<Long> state, BankOperation operation, BankResult result) {
    BankResult right =
        switch (operation) {
          case Transfer transfer -> new Transferred(hasEnough(state, transfer));
          case Audit(List<String> accounts) ->
              new Balances(accounts.stream().map(account -> balance(state, account)).toList());
        };
    return right.equals(result) ? Optional.of(stepUnseen(state, operation)) : Optional.empty();
  }

  @Override
  public Contents<Long> stepUnseen(Contents<Long> state, BankOperation operation) {
    return operation instanceof Transfer transfer && hasEnough(state, transfer)
        ? after(state, transfer)
        : state;
  }

  private static Contents<Long> after(Contents<Long> state, Transfer transfer) {
    Contents<Long> paid =
        state.with(transfer.from(), balance(state, transfer.from()) - transfer.amount());
    return paid.with(transfer.to(), balance(paid, transfer.to()) + transfer.amount());
  }

  private static boolean hasEnough(Contents<Long> state, Transfer transfer) {
    return balance(state, transfer.from()) >= transfer.amount();
  }

  private static long balance(Contents<Long> state, String account) {
    return state.get(account).orElse(BankOperation.OPENING);
  }

  @Override
  public Object partition(BankOperation operation) {
    return ALL;
  }

  @Override
  public Effect<Contents<Long>> effect(BankOperation operation, Optional<BankResult> result) {
    boolean moves = operation instanceof Transfer;
    boolean refused = result.equals(Optional.of(new Transferred(false)));
    return moves && !refused
        ? new Effect.Varies<>(state -> true, state -> Optional.empty())
        : new Effect.Nothing<>();
  }

  @Override
  public long words(Contents<Long> state) {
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
