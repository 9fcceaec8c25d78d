package dev.faultline.maelstrom.message;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The body of a successful reply. All its fields are required, and Maelstrom allows no others. */
public record ReplySchema(String type, SortedMap<String, Schema> fields) {
  private static final List<String> COMMON_KEYS = List.of("type", "msg_id", "in_reply_to");

  public ReplySchema {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  /** Returns the schema of a reply without fields. */
  public static ReplySchema of(String type) {
    return new ReplySchema(type, Collections.emptySortedMap());
  }

  /** Returns a copy with one more field. */
  public ReplySchema with(String field, Schema schema) {
    SortedMap<String, Schema> all = new TreeMap<>(fields);
    all.put(field, schema);
    return new ReplySchema(type, all);
  }

  /** Returns whether a body answers the request with this {@code msg_id}. */
  public static boolean answers(JsonNode body, int request) {
    JsonNode id = body.path("in_reply_to");
    return id.isInt() && id.intValue() == request;
  }

  public static boolean hasType(JsonNode body, String type) {
    return body.path("type").isString() && body.get("type").stringValue().equals(type);
  }

  /** Returns the first thing that is wrong with a body. */
  public Optional<String> problem(JsonNode body) {
    return Schema.unless(hasType(body, type), "type", type)
        .or(() ->
            fields.entrySet().stream()
                .flatMap(field -> problem(body, field.getKey(), field.getValue()).stream())
                .findFirst())
        .or(() ->
            Schema.unless(
                !body.has("msg_id") || body.get("msg_id").isIntegralNumber(),
                "msg_id",
                "an integer or absent"))
        .or(() ->
            body.propertyNames().stream()
                .filter(key -> !COMMON_KEYS.contains(key) && !fields.containsKey(key))
                .findFirst()
                .map(key -> type + " must not have the key '" + Json.excerpt(key) + "'"));
  }

  private static Optional<String> problem(JsonNode body, String field, Schema schema) {
    return body.has(field)
        ? schema.problem(field, body.get(field))
        : Optional.of(field + " is missing");
  }
}
