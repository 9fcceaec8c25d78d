package dev.faultline.maelstrom.message;

import dev.faultline.network.NamedMessage;
import dev.faultline.recording.OutputSanitizer;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message in Maelstrom's network.
 *
 * @param id unique in a run
 * @param src the sender that the message names, which a node may have kept from one that it
 *     forwards
 * @param typeName the {@code type} of the body
 * @param body a JSON object
 */
public record Message(long id, String src, String dest, String typeName, String body)
    implements NamedMessage {
  /** The type of a message whose body has none. */
  private static final String UNTYPED = "untyped";

  /** An explanation parses each message of a run several times. */
  private static final int MAX_EXPLAINED_LENGTH = 16_000;

  public static Message of(long id, String src, String dest, ObjectNode body) {
    JsonNode type = body.path("type");
    String name =
        type.isString()
            ? Json.excerpt(type.stringValue())
            : type.isNumber() ? Json.excerpt(type) : "";
    return new Message(id, src, dest, name.isBlank() ? UNTYPED : name, Json.write(body));
  }

  /** Returns whether a name is that of a client, by Maelstrom's rule. */
  public static boolean isClient(String name) {
    return name.startsWith("c");
  }

  public boolean involvesClient() {
    return isClient(src) || isClient(dest);
  }

  /** Returns a new tree of the body. */
  public ObjectNode parseBody() {
    return (ObjectNode) Json.parse(body);
  }

  /** Returns the line that the receiver reads. The names of nodes need no escaping. */
  public String line() {
    return "{\"id\":"
        + id
        + ",\"src\":\""
        + src
        + "\",\"dest\":\""
        + dest
        + "\",\"body\":"
        + body
        + "}";
  }

  /** Leaves out the ids, which differ in every request. */
  @Override
  public Map<String, Object> fields() {
    return body.length() > MAX_EXPLAINED_LENGTH
        ? Map.of()
        : Json.toMap(parseBody().remove(List.of("type", "msg_id", "in_reply_to")));
  }

  @Override
  public String toString() {
    return typeName + " " + OutputSanitizer.of(body);
  }
}
