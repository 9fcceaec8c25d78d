package dev.faultline.maelstrom.message;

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

  /** Returns the beginning of a value, for a message of one line. */
  public static String excerpt(JsonNode value) {
    return excerpt(write(value));
  }

  /** Returns the beginning of a text, without control characters. */
  public static String excerpt(String text) {
    StringBuilder start = new StringBuilder();
    text.codePoints()
        .limit(MAX_EXCERPT)
        .map(point -> Character.isISOControl(point) ? ' ' : point)
        .forEach(start::appendCodePoint);
    return start.length() < text.length() ? start + "…" : start.toString();
  }
}
