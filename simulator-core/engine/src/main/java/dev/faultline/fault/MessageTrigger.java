package dev.faultline.fault;

import java.util.Locale;

/**
 * A trigger that occurs when a node sends or receives a message of some type.
 *
 * @param message the simple name of the message's class
 */
public record MessageTrigger(String message, Point point) implements EventTrigger {
  /** The end of a message's path at which the trigger occurs. */
  public enum Point {
    SENT,
    RECEIVED;

    private String prefix() {
      return name().toLowerCase(Locale.ROOT) + " ";
    }
  }

  /** Returns {@code received Prepare}. */
  @Override
  public String name() {
    return point.prefix() + message;
  }
}
