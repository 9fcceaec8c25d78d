package dev.faultline.protocols.transactions;

import dev.faultline.protocols.transactions.BankOperation.Audit;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.protocols.transactions.BankResult.Balances;
import dev.faultline.protocols.transactions.BankResult.Transferred;
import java.util.List;
import java.util.Optional;

/** Translates {@code bank} operations to items. A transfer with insufficient funds is refused. */
public final class BankTransactionMapper implements TransactionMapper<BankOperation, BankResult> {
  @Override
  public List<Item> items(BankOperation operation) {
    return switch (operation) {
      case Transfer(String from, String to, long amount) ->
          List.of(new Item.Withdraw(from, amount), new Item.Deposit(to, amount));
      case Audit(List<String> accounts) -> accounts.stream().<Item>map(Item.Read::new).toList();
    };
  }

  @Override
  public BankResult result(BankOperation operation, Optional<List<Seen>> seen) {
    return switch (operation) {
      case Transfer transfer -> new Transferred(seen.isPresent());
      case Audit(List<String> accounts) -> {
        List<Seen> all = seen.orElseThrow();
        yield new Balances(
            accounts.stream()
                .map(account -> BankOperation.balance(TransactionMapper.at(account, all)))
                .toList());
      }
    };
  }
}
