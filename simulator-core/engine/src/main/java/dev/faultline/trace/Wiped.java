package dev.faultline.trace;

import org.apiguardian.api.API;

/** A node that is down lost its disk. The simulator reports it, not the node. */
@API(status = API.Status.STABLE)
public record Wiped() implements SilentFact {
  @Override
  public String describe() {
    return "lost its disk";
  }
}
