package dev.faultline.protocols.replicated;

import dev.faultline.trace.SilentFact;

/**
 * The command that was just acknowledged is no write, like a compare-and-set that did not match.
 */
public record ChangedNothing(Session session, long sequence) implements SilentFact {
  @Override
  public String describe() {
    return "changed no data for command " + sequence + " of " + session.client();
  }
}
