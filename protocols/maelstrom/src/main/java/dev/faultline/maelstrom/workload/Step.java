package dev.faultline.maelstrom.workload;

import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.values.NodeId;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a client does next in an operation: it sends a request to its node, or it is done. */
public sealed interface Step {
  /**
   * A request. The client adds its {@code msg_id}. A reply that violates the schema leaves the
   * outcome unknown, and so does the workload's timeout.
   *
   * @param onReply receives the body of a reply that matches the schema
   * @param errorsAreIndefinite whether every error leaves the outcome unknown. Otherwise the
   *     operation fails if the code is definite or the operation only reads
   */
  record Call(
      ObjectNode body,
      ReplySchema reply,
      Function<JsonNode, Step> onReply,
      boolean errorsAreIndefinite)
      implements Step {
    public Call withIndefiniteErrors() {
      return new Call(body, reply, onReply, /* errorsAreIndefinite= */ true);
    }
  }

  /** The end of an operation. Its outcome may name the client's node, for a violation to cite. */
  record Done(Function<NodeId, Outcome<Object>> outcome) implements Step {}

  static Call call(ObjectNode body, ReplySchema reply, Function<JsonNode, Step> onReply) {
    return new Call(body, reply, onReply, /* errorsAreIndefinite= */ false);
  }

  /** Ends the operation with a result, which is a record like those of any service. */
  static Step ok(Record result) {
    return okFrom(node -> result);
  }

  /** Ends the operation with a result that a function creates from the client's node. */
  static Step okFrom(Function<NodeId, Record> result) {
    return new Done(node -> new Outcome.Ok<>(result.apply(node)));
  }

  static Step failed(String why) {
    return new Done(node -> new Outcome.Failed<>(why));
  }

  static Step unknown() {
    return new Done(node -> new Outcome.Unknown<>());
  }
}
