package dev.faultline.protocols.kafka.config;

import dev.faultline.values.AsText;
import java.util.Locale;

/** An entry of {@code partition.assignment.strategy}. */
@AsText(
    what = ClientAssignor.EXPECTED,
    pattern =
        "^(range|round-?robin|(cooperative-)?sticky|(org[.]apache[.]kafka[.]clients[.]consumer[.])?(Range|RoundRobin|(Cooperative)?Sticky)Assignor)$")
public enum ClientAssignor {
  RANGE,
  ROUND_ROBIN,
  STICKY,
  COOPERATIVE_STICKY;

  static final String EXPECTED =
      "range, round-robin, sticky or cooperative-sticky, or the name of Kafka's class for one";

  public static ClientAssignor parse(String text) {
    return switch (text.replace("org.apache.kafka.clients.consumer.", "")) {
      case "range", "RangeAssignor" -> RANGE;
      case "round-robin", "roundrobin", "RoundRobinAssignor" -> ROUND_ROBIN;
      case "sticky", "StickyAssignor" -> STICKY;
      case "cooperative-sticky", "CooperativeStickyAssignor" -> COOPERATIVE_STICKY;
      default ->
          throw new IllegalArgumentException("expected " + EXPECTED + ", got '" + text + "'");
    };
  }

  AssignmentStrategy strategy() {
    return switch (this) {
      case RANGE -> AssignmentStrategy.RANGE;
      case ROUND_ROBIN -> AssignmentStrategy.ROUND_ROBIN;
      case STICKY, COOPERATIVE_STICKY -> AssignmentStrategy.STICKY;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
