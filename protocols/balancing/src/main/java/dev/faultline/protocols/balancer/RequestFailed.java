package dev.faultline.protocols.balancer;

import dev.faultline.trace.SilentFact;

/**
 * A client reported a request as failed, which promises that it had no effect.
 *
 * @param ageNanos the time since the request started, on the client's clock
 */
public record RequestFailed(RequestId request, long ageNanos) implements SilentFact {
  @Override
  public String inWords() {
    return "reported " + request + " as failed";
  }
}
