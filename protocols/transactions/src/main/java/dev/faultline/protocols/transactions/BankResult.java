package dev.faultline.protocols.transactions;

import dev.faultline.history.Counted;
import dev.faultline.history.OperationClass;
import java.util.List;

/** What a bank answers. */
public sealed interface BankResult extends Counted {
  @Override
  default String countedAs() {
    return "done";
  }

  /** To a transfer: was there enough money, so that it was made? */
  record Transferred(boolean enough) implements BankResult {
    @Override
    public String countedAs() {
      return enough ? "done" : "refused";
    }

    @Override
    public OperationClass operationClass() {
      return enough ? OperationClass.SUCCEEDED : OperationClass.REFUSED;
    }
  }

  /** To an audit: the balances, in the order of the accounts. */
  record Balances(List<Long> balances) implements BankResult {
    public Balances {
      balances = List.copyOf(balances);
    }
  }
}
