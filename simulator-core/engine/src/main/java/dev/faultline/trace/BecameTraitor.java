package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * The fault {@code traitor} has hit a server for the first time. The simulator reports it before
 * the server's first lie. The server counts as a traitor for the rest of the run.
 */
@API(status = API.Status.STABLE)
public record BecameTraitor() implements Fact {
  @Override
  public String describe() {
    return "became a traitor";
  }
}
