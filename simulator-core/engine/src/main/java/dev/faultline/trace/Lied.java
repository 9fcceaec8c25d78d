package dev.faultline.trace;

import dev.faultline.values.NodeId;

/**
 * A traitor has omitted, delayed or forged a message.
 *
 * @param message the simple name of the original message's class
 * @param send the name of what it sends instead
 */
public record Lied(NodeId to, String message, String send, boolean isLate) implements Fact {
  /** The name of the timer that sends a delayed message. */
  public static final String LATE_SEND = "late send";

  @Override
  public String describe() {
    return "lied to "
        + to
        + ": '"
        + send
        + "' in place of its "
        + message
        + (isLate ? ", late" : "");
  }
}
