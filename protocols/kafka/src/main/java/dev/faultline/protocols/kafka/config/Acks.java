package dev.faultline.protocols.kafka.config;

import dev.faultline.values.AsText;

/** Which replicas have a record when the producer counts it as sent. */
@AsText(what = "0, 1, all or -1", pattern = "^(0|1|all|-1)$", allowsNumbers = true)
public enum Acks {
  NONE,
  LEADER,
  ALL;

  public static Acks parse(String text) {
    return switch (text) {
      case "0" -> NONE;
      case "1" -> LEADER;
      case "all", "-1" -> ALL;
      default -> throw new IllegalArgumentException("expected 0, 1, all or -1, got '" + text + "'");
    };
  }

  @Override
  public String toString() {
    return switch (this) {
      case NONE -> "0";
      case LEADER -> "1";
      case ALL -> "all";
    };
  }
}
