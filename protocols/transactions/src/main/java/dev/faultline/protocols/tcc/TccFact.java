package dev.faultline.protocols.tcc;

import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;

/** What services report beside what all long transactions have in common. */
public sealed interface TccFact extends Fact {
  /** A service will not give back what it had reserved; it may say so again when it came back. */
  record Confirmed(Txid id, String step) implements TccFact {
    @Override
    public String inWords() {
      return "confirmed " + step + " for " + id;
    }
  }
}
