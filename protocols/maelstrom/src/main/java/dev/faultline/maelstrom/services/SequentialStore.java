package dev.faultline.maelstrom.services;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The service {@code seq-kv}. A request is tried on a random version that is no older than the last
 * one that its sender saw. If it would change that version, it runs on the newest instead.
 */
final class SequentialStore implements BuiltInService {
  private static final int KEPT_VERSIONS = 32;

  /** The values of each key, by the version that wrote them; never iterated. */
  private final Map<JsonNode, TreeMap<Long, JsonNode>> values = new HashMap<>();

  /** The version that each sender saw last; never iterated. */
  private final Map<String, Long> seen = new HashMap<>();

  private long newest;
  private Optional<StaleAnswer> lastStaleAnswer = Optional.empty();

  @Override
  public Optional<StaleAnswer> lastStaleAnswer() {
    return lastStaleAnswer;
  }

  @Override
  public Optional<ObjectNode> handle(String sender, JsonNode body, RandomGenerator random) {
    return KeyValueRequest.of(body, /* createsOnCas= */ true)
        .map(request -> apply(sender, request, random));
  }

  private ObjectNode apply(String sender, KeyValueRequest request, RandomGenerator random) {
    // Maelstrom's ring buffer wraps around for an older version. It then notes the version that it
    // drew instead of the one that it used, which lets reads go back in time; that is not copied.
    long version =
        newest - random.nextLong(newest - seen.getOrDefault(sender, 0L) + 1) % KEPT_VERSIONS;
    Optional<JsonNode> stale = valueAt(request.key(), version);
    KeyValueRequest.Result result = request.applyTo(stale);
    if (!result.value().equals(stale)) {
      result = request.applyTo(valueAt(request.key(), newest));
      version = ++newest;
      result.value().ifPresent(value -> write(request.key(), value));
    }
    Optional<JsonNode> used = valueAt(request.key(), version);
    boolean isRead = ReplySchema.hasType(request.body(), "read");
    lastStaleAnswer =
        valueAt(request.key(), newest)
            .filter(value -> !used.equals(Optional.of(value)))
            .map(value -> new StaleAnswer(isRead, Json.excerpt(value)));
    seen.put(sender, version);
    return result.reply();
  }

  private Optional<JsonNode> valueAt(JsonNode key, long version) {
    return Optional.ofNullable(values.get(key))
        .map(versions -> versions.floorEntry(version))
        .map(Map.Entry::getValue);
  }

  private void write(JsonNode key, JsonNode value) {
    TreeMap<Long, JsonNode> versions = values.computeIfAbsent(key, first -> new TreeMap<>());
    versions.put(newest, value);
    if (versions.size() > KEPT_VERSIONS) {
      versions.pollFirstEntry();
    }
  }
}
