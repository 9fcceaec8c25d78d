package dev.faultline.maelstrom.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A store in which each request goes to a random replica. With one it is {@code lin-kv}, and with
 * two {@code lww-kv}. They never exchange values, because Maelstrom discards the result of its
 * merge.
 */
final class ReplicatedStore implements BuiltInService {
  /** The maps are never iterated. */
  private final List<Map<JsonNode, JsonNode>> replicas;

  private final boolean createsOnCas;

  ReplicatedStore(int replicas, boolean createsOnCas) {
    this.replicas = Stream.<Map<JsonNode, JsonNode>>generate(HashMap::new).limit(replicas).toList();
    this.createsOnCas = createsOnCas;
  }

  @Override
  public Optional<ObjectNode> handle(String sender, JsonNode body, RandomGenerator random) {
    Map<JsonNode, JsonNode> replica = replicas.get(random.nextInt(replicas.size()));
    return KeyValueRequest.of(body, createsOnCas).map(request -> apply(request, replica));
  }

  private static ObjectNode apply(KeyValueRequest request, Map<JsonNode, JsonNode> replica) {
    KeyValueRequest.Result result =
        request.applyTo(Optional.ofNullable(replica.get(request.key())));
    result.value().ifPresent(value -> replica.put(request.key(), value));
    return result.reply();
  }
}
