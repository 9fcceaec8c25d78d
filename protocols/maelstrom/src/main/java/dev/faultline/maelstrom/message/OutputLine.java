package dev.faultline.maelstrom.message;

import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A message as a node has printed it, before the network numbers it. */
public record OutputLine(String src, String dest, ObjectNode body) {
  private static final List<String> KEYS = List.of("src", "dest", "body", "id");

  /**
   * Parses a line of standard output.
   *
   * @throws IllegalArgumentException if Maelstrom rejects it; the reason follows the node's name
   */
  public static OutputLine parse(String line) {
    JsonNode message = json(line);
    if (!message.isObject()) {
      throw notAMessage("expected an object with src, dest and body");
    }
    for (String key : message.propertyNames()) {
      if (!KEYS.contains(key)) {
        throw notAMessage("'" + Json.excerpt(key) + "' must be inside body");
      }
    }
    if (message.has("id") && !message.get("id").isIntegralNumber()) {
      throw notAMessage("id must be an integer or absent");
    }
    if (message.hasNonNull("body") && !message.get("body").isObject()) {
      throw notAMessage("body must be an object");
    }
    return new OutputLine(
        name(message, "src"),
        name(message, "dest"),
        message.path("body") instanceof ObjectNode body ? body : Json.object());
  }

  private static JsonNode json(String line) {
    if (line.isBlank()) {
      throw new IllegalArgumentException(
          "printed an empty line to stdout, where each line must be a message");
    }
    try {
      return Json.parse(line);
    } catch (StreamConstraintsException e) {
      throw new IllegalArgumentException(
          "printed JSON that has more than "
              + Json.MAX_DEPTH
              + " levels, or a number or key that is too long",
          e);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "printed a line to stdout that is not JSON; logs belong on stderr", e);
    }
  }

  private static String name(JsonNode message, String key) {
    if (!message.path(key).isString()) {
      throw notAMessage(message.has(key) ? key + " must be a string" : key + " is missing");
    }
    return message.get(key).stringValue();
  }

  private static IllegalArgumentException notAMessage(String why) {
    return new IllegalArgumentException("printed JSON that is not a message: " + why);
  }
}
