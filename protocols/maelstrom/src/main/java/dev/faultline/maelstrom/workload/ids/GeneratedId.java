package dev.faultline.maelstrom.workload.ids;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.values.NodeId;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a request for an id.
 *
 * @param json the id in a form that is the same for equal values: with sorted keys, and one
 *     spelling of each number. As in Maelstrom, {@code 1} and {@code 1.0} differ
 */
public record GeneratedId(NodeId node, String json) {
  static GeneratedId of(NodeId node, JsonNode id) {
    return new GeneratedId(node, Json.write(canonical(id)));
  }

  private static JsonNode canonical(JsonNode value) {
    if (value.isArray()) {
      ArrayNode items = Json.array();
      for (JsonNode item : value) {
        items.add(canonical(item));
      }
      return items;
    }
    if (!value.isObject()) {
      boolean isZero = value.isDouble() && value.doubleValue() == 0;
      return isZero ? DoubleNode.valueOf(0) : value;
    }
    ObjectNode sorted = Json.object();
    for (String key : new TreeSet<>(value.propertyNames())) {
      sorted.set(key, canonical(value.get(key)));
    }
    return sorted;
  }
}
