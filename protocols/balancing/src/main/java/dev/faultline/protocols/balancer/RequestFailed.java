package dev.faultline.protocols.balancer;

import dev.faultline.trace.SilentFact;

/** A client reported a request as failed, so it must have no effect; the age is by its clock. */
public record RequestFailed(RequestId request, long ageNanos) implements SilentFact {
  @Override
  public String describe() {
    return "reported " + request + " as failed";
  }
}
