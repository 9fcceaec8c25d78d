package dev.faultline.protocols.business;

import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.SilentFact;

/** The caller of a step stopped waiting for it. */
public record StepTimedOut(Txid id, String step) implements SilentFact {
  @Override
  public String describe() {
    return "stopped waiting for " + step + " for " + id;
  }
}
