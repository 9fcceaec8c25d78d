package dev.faultline.trace;

import org.apiguardian.api.API;

/** An incarnation of a node ended. The simulator reports it, not the node. */
@API(status = API.Status.STABLE)
public record Crashed() implements SilentFact {
  @Override
  public String describe() {
    return "crashed";
  }
}
