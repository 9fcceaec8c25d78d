package dev.faultline.fault;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A trigger that occurs when a node sends or receives a message of some type. {@link Anchor} and
 * {@link FaultRule.Trigger} cannot grow, so they hold it as a fact whose {@link #name} no class
 * has.
 *
 * @param message the simple name of the message's class
 */
public record MessageTrigger(String message, Point point) {
  /** The end of a message's path at which the trigger occurs. */
  public enum Point {
    SENT,
    RECEIVED;

    private String prefix() {
      return name().toLowerCase(Locale.ROOT) + " ";
    }
  }

  /** Returns the trigger that has this {@link #name}; empty for the name of a fact. */
  public static Optional<MessageTrigger> named(String name) {
    return Stream.of(Point.values())
        .filter(point -> name.startsWith(point.prefix()))
        .map(point -> new MessageTrigger(name.substring(point.prefix().length()), point))
        .findFirst();
  }

  /** Returns {@code received Prepare}. */
  public String name() {
    return point.prefix() + message;
  }
}
