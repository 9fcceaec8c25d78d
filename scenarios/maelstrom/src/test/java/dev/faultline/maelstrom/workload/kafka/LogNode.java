package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeNode;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A correct single node with sparse offsets. A flawed one overrides a method. */
class LogNode {
  private final Map<String, NavigableMap<Long, JsonNode>> logs = new HashMap<>();
  private long lastOffset;

  final void install(FakeNode node) {
    node.answer("send", in -> send(log(in.get("key").stringValue()), in.get("msg")));
    node.answer("poll", in -> poll(in.get("offsets")));
    node.answer("commit_offsets", in -> commit());
    node.answer(
        "list_committed_offsets",
        in -> Json.body("list_committed_offsets_ok").set("offsets", Json.object()));
  }

  private NavigableMap<Long, JsonNode> log(String key) {
    return logs.computeIfAbsent(key, first -> new TreeMap<>());
  }

  long nextOffset() {
    return ++lastOffset;
  }

  ObjectNode send(NavigableMap<Long, JsonNode> log, JsonNode msg) {
    long offset = nextOffset();
    log.put(offset, msg);
    return Json.body("send_ok").put("offset", offset);
  }

  Map<Long, JsonNode> read(NavigableMap<Long, JsonNode> log, long from) {
    return log.tailMap(from);
  }

  ObjectNode commit() {
    return Json.body("commit_offsets_ok");
  }

  private ObjectNode poll(JsonNode offsets) {
    ObjectNode msgs = Json.object();
    for (Map.Entry<String, JsonNode> position : offsets.properties()) {
      ArrayNode pairs = msgs.putArray(position.getKey());
      read(log(position.getKey()), position.getValue().longValue())
          .forEach((offset, msg) -> pairs.addArray().add(offset).add(msg));
    }
    return Json.body("poll_ok").set("msgs", msgs);
  }
}
