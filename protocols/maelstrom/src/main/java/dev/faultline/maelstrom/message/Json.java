package dev.faultline.maelstrom.message;

import dev.faultline.recording.OutputSanitizer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes JSON as Maelstrom does: a number is an integer or a double. */
public final class Json {
  /** The limit of Maelstrom's parser too. */
  static final int MAX_DEPTH = 1_000;

  private static final int MAX_EXCERPT = 120;
  private static final int MAX_CONVERTED_DEPTH = 6;

  // Maelstrom ignores what follows the first value of a line.
  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .streamWriteConstraints(
                      StreamWriteConstraints.builder().maxNestingDepth(2 * MAX_DEPTH).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private Json() {}

  /** Returns a new body that has only its type. */
  public static ObjectNode body(String type) {
    return object().put("type", type);
  }

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  /**
   * Returns the first value of a text; a missing node if it is blank.
   *
   * @throws JacksonException if it is not JSON, or exceeds a limit
   */
  public static JsonNode parse(String text) {
    return MAPPER.readTree(text);
  }

  public static String write(JsonNode value) {
    return MAPPER.writeValueAsString(value);
  }

  /**
   * Converts an object to the values that {@link dev.faultline.network.NamedMessage#fields} has.
   */
  static Map<String, Object> toMap(JsonNode object) {
    return toMap(object, MAX_CONVERTED_DEPTH);
  }

  private static Map<String, Object> toMap(JsonNode object, int depth) {
    Map<String, Object> map = new LinkedHashMap<>();
    object
        .properties()
        .forEach(entry -> map.put(excerpt(entry.getKey()), toValue(entry.getValue(), depth - 1)));
    return map;
  }

  private static Object toValue(JsonNode value, int depth) {
    return switch (value.getNodeType()) {
      case OBJECT -> depth == 0 ? "…" : toMap(value, depth);
      case ARRAY ->
          depth == 0 ? "…" : value.valueStream().map(item -> toValue(item, depth - 1)).toList();
      case NUMBER -> value.isInt() ? (Object) value.longValue() : value.numberValue();
      case STRING -> excerpt(value.stringValue());
      case BOOLEAN -> value.booleanValue();
      default -> Optional.empty();
    };
  }

  /** Returns the beginning of a value, for a message of one line. */
  public static String excerpt(JsonNode value) {
    return excerpt(write(value));
  }

  /** Returns the beginning of a text, with its control characters escaped. */
  public static String excerpt(String text) {
    return excerpt(text, MAX_EXCERPT);
  }

  public static String excerpt(String text, int length) {
    boolean fits = text.codePointCount(0, text.length()) <= length;
    return OutputSanitizer.of(
        fits ? text : text.substring(0, text.offsetByCodePoints(0, length)) + "…");
  }
}
