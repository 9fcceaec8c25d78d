package dev.faultline.protocols.transactions;

import dev.faultline.history.Counted;
import dev.faultline.history.OperationClass;
import java.util.List;

/** The results of the service {@code bank}. */
public sealed interface BankResult extends Counted {
  @Override
  default String countedAs() {
    return "done";
  }

  /** The result of a transfer: whether the funds sufficed, so that it was executed. */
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

  /** The result of an audit: the balances, in the order of the accounts. */
  record Balances(List<Long> balances) implements BankResult {
    public Balances {
      balances = List.copyOf(balances);
    }
  }
}
