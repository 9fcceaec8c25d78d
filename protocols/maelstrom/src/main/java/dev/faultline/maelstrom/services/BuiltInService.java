package dev.faultline.maelstrom.services;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A service that nodes can send requests to. An instance has the state of one run. */
public interface BuiltInService {
  List<String> NAMES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

  /**
   * Returns the body of the reply; empty for an unknown type of request, which Maelstrom ignores.
   */
  Optional<ObjectNode> handle(String sender, JsonNode request, RandomGenerator random);

  /** Tells if the last request was applied to an old value of its key. */
  default Optional<StaleAnswer> lastStaleAnswer() {
    return Optional.empty();
  }

  /** Creates the service with one of the {@link #NAMES}. */
  static BuiltInService create(String name) {
    return switch (name) {
      case "lin-kv" -> new IndependentStores(1, /* createsOnCas= */ true);
      case "seq-kv" -> new SequentialStore();
      case "lww-kv" -> new IndependentStores(2, /* createsOnCas= */ false);
      case "lin-tso" -> new TimestampOracle();
      default -> throw new IllegalArgumentException("there is no service " + name);
    };
  }
}
