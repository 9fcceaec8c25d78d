package dev.faultline.protocols.tcc;

import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;

/** The facts that are specific to try-confirm-cancel. */
public sealed interface TccFact extends Fact {
  /** A service confirmed its reservation. It may report this again after a restart. */
  record Confirmed(Txid id, String step) implements TccFact {
    @Override
    public String describe() {
      return "confirmed " + step + " for " + id;
    }
  }
}
