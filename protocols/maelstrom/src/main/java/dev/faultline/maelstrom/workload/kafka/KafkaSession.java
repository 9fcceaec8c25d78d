package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Done;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Entry;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Sent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A producer and consumer, with its position in each assigned key. */
final class KafkaSession implements ClientSession {
  private static final Schema OFFSET =
      (path, value) ->
          Schema.LONG
              .problem(path, value)
              .or(() -> Schema.unless(isOffset(value), path, "from 0 to 2^63 - 2"));

  private static final ReplySchema SEND_OK = ReplySchema.of("send_ok").with("offset", OFFSET);
  private static final ReplySchema POLL_OK =
      ReplySchema.of("poll_ok")
          .with("msgs", Schema.mapOf(Schema.listOf(Schema.tuple(OFFSET, Schema.ANY))));
  private static final ReplySchema COMMIT_OK = ReplySchema.of("commit_offsets_ok");
  private static final ReplySchema LIST_OK =
      ReplySchema.of("list_committed_offsets_ok").with("offsets", Schema.mapOf(Schema.INTEGER));

  /** The offset to read next, for each assigned key. */
  private Map<String, Long> positions = new LinkedHashMap<>();

  /** The position after an offset must fit a long too. */
  private static boolean isOffset(JsonNode value) {
    return value.longValue() >= 0 && value.longValue() < Long.MAX_VALUE;
  }

  @Override
  public Step begin(Record operation) {
    return switch ((KafkaOperation) operation) {
      case Send(long key, long msg) ->
          Step.call(
              Json.body("send").put("key", Long.toString(key)).put("msg", msg),
              SEND_OK,
              reply -> Step.ok(new Sent(reply.get("offset").longValue())));
      case Poll() -> poll();
      case Assign(List<Long> keys) -> assign(keys);
      case Rewind(List<Long> keys) -> consume(keys, Map.of());
      case Crash() -> consume(List.of(), Map.of());
    };
  }

  /** Maelstrom's client asks for the committed offsets, but starts new keys at 0 all the same. */
  private Step assign(List<Long> keys) {
    ArrayNode names = Json.array();
    keys.forEach(key -> names.add(key.toString()));
    return Step.call(
        Json.body("list_committed_offsets").set("keys", names),
        LIST_OK,
        reply -> consume(keys, positions));
  }

  private Step consume(List<Long> keys, Map<String, Long> kept) {
    Map<String, Long> assigned = new LinkedHashMap<>();
    keys.forEach(key -> assigned.put(key.toString(), kept.getOrDefault(key.toString(), 0L)));
    positions = assigned;
    return Step.ok(new Done());
  }

  private Step poll() {
    ObjectNode offsets = Json.object();
    positions.forEach(offsets::put);
    return Step.call(
        Json.body("poll").set("offsets", offsets), POLL_OK, reply -> commit(reply.get("msgs")));
  }

  private Step commit(JsonNode msgs) {
    List<Batch> batches =
        msgs.properties().stream()
            .filter(log -> !log.getValue().isEmpty())
            .map(log -> batch(log.getKey(), log.getValue()))
            .toList();
    if (batches.isEmpty()) {
      return advance(msgs, batches);
    }
    ObjectNode offsets = Json.object();
    batches.forEach(batch -> offsets.put(batch.key(), batch.highestOffset()));
    return Step.call(
        Json.body("commit_offsets").set("offsets", offsets),
        COMMIT_OK,
        reply -> advance(msgs, batches));
  }

  private Batch batch(String key, JsonNode pairs) {
    return new Batch(
        key,
        positions.getOrDefault(key, 0L),
        pairs
            .valueStream()
            .map(pair -> new Entry(pair.get(0).longValue(), Json.write(pair.get(1))))
            .toList());
  }

  /**
   * Moves past the messages of a poll that has succeeded. Maelstrom moves before the commit, and
   * then blames the node for a skip if the commit fails.
   */
  private Step advance(JsonNode msgs, List<Batch> batches) {
    msgs.propertyNames().forEach(key -> positions.putIfAbsent(key, 0L));
    batches.forEach(batch -> positions.merge(batch.key(), batch.highestOffset() + 1, Math::max));
    return Step.ok(new Polled(batches));
  }
}
