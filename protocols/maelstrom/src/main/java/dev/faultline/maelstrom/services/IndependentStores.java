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
 * Stores of which each request reaches one, at random. With one it is {@code lin-kv}, and with two
 * {@code lww-kv}. They never exchange values, because Maelstrom discards the result of its merge.
 */
final class IndependentStores implements BuiltInService {
  /** The maps are never iterated. */
  private final List<Map<JsonNode, JsonNode>> stores;

  private final boolean createsOnCas;

  IndependentStores(int stores, boolean createsOnCas) {
    this.stores = Stream.<Map<JsonNode, JsonNode>>generate(HashMap::new).limit(stores).toList();
    this.createsOnCas = createsOnCas;
  }

  @Override
  public Optional<ObjectNode> handle(String sender, JsonNode body, RandomGenerator random) {
    Map<JsonNode, JsonNode> store = stores.get(random.nextInt(stores.size()));
    return KeyValueRequest.of(body, createsOnCas).map(request -> apply(request, store));
  }

  private static ObjectNode apply(KeyValueRequest request, Map<JsonNode, JsonNode> store) {
    KeyValueRequest.Result result = request.applyTo(Optional.ofNullable(store.get(request.key())));
    result.value().ifPresent(value -> store.put(request.key(), value));
    return result.reply();
  }
}
