package dev.faultline.protocols.exclusion;

import dev.faultline.trace.SilentFact;

/** A holder reported its operation as failed, which promises that it wrote nothing. */
public record HoldFailed(Tenure tenure) implements SilentFact {
  @Override
  public String describe() {
    return "reported its work as failed";
  }
}
