package dev.faultline.maelstrom.services;

import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** A read, write or compare-and-set. Keys and values are any JSON, and a missing one is null. */
record KeyValueRequest(JsonNode body, boolean createsOnCas) {
  /** A reply, and the value of the key afterwards. */
  record Result(ObjectNode reply, Optional<JsonNode> value) {}

  static Optional<KeyValueRequest> of(JsonNode body, boolean createsOnCas) {
    return Stream.of("read", "write", "cas").anyMatch(type -> ReplySchema.hasType(body, type))
        ? Optional.of(new KeyValueRequest(body, createsOnCas))
        : Optional.empty();
  }

  JsonNode key() {
    return field("key");
  }

  Result applyTo(Optional<JsonNode> current) {
    if (ReplySchema.hasType(body, "write")) {
      return new Result(Json.body("write_ok"), Optional.of(field("value")));
    }
    boolean isRead = ReplySchema.hasType(body, "read");
    if (current.isEmpty() && (isRead || !mayCreate())) {
      return new Result(ErrorCode.KEY_DOES_NOT_EXIST.body("key does not exist"), current);
    }
    if (isRead) {
      return new Result(Json.body("read_ok").set("value", current.get()), current);
    }
    if (current.isPresent() && !current.get().equals(field("from"))) {
      return new Result(
          ErrorCode.PRECONDITION_FAILED.body(
              "current value " + edn(current.get()) + " is not " + edn(field("from"))),
          current);
    }
    return new Result(Json.body("cas_ok"), Optional.of(field("to")));
  }

  /** As in Clojure, every value but null and false is true. */
  private boolean mayCreate() {
    JsonNode flag = field("create_if_not_exists");
    return createsOnCas && !flag.isNull() && (!flag.isBoolean() || flag.booleanValue());
  }

  private JsonNode field(String name) {
    return body.has(name) ? body.get(name) : NullNode.getInstance();
  }

  /** Formats a value as Clojure does, because nodes can read it from the text of an error. */
  private static String edn(JsonNode value) {
    StringBuilder text = new StringBuilder();
    appendEdn(value, text);
    return text.toString();
  }

  private static void appendEdn(JsonNode value, StringBuilder text) {
    if (value.isArray()) {
      text.append('[');
      for (int i = 0; i < value.size(); i++) {
        appendEdn(value.get(i), text.append(i == 0 ? "" : " "));
      }
      text.append(']');
    } else if (value.isObject()) {
      String separator = "";
      text.append('{');
      for (Map.Entry<String, JsonNode> entry : value.properties()) {
        text.append(separator)
            .append(Json.write(JsonNodeFactory.instance.stringNode(entry.getKey())));
        appendEdn(entry.getValue(), text.append(' '));
        separator = ", ";
      }
      text.append('}');
    } else {
      text.append(value.isNull() ? "nil" : Json.write(value));
    }
  }
}
