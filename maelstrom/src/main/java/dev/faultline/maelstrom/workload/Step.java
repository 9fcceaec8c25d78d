package dev.faultline.maelstrom.workload;

import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.values.NodeId;
import java.util.Optional;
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
   * @param onError receives the code of an error, if Maelstrom defines it. If it returns no step,
   *     the operation fails if the code is definite or the operation only reads, and is otherwise
   *     unknown
   */
  record Call(
      ObjectNode body,
      ReplySchema reply,
      Function<JsonNode, Step> onReply,
      Function<Optional<ErrorCode>, Optional<Step>> onError)
      implements Step {
    /** Returns a copy that handles errors itself. */
    public Call handling(Function<Optional<ErrorCode>, Optional<Step>> errors) {
      return new Call(body, reply, onReply, errors);
    }
  }

  record Done(Outcome<Object> outcome) implements Step {}

  /** A success whose result names the client's node, so that a violation can name it too. */
  record Answered(Function<NodeId, Record> result) implements Step {}

  static Call call(ObjectNode body, ReplySchema reply, Function<JsonNode, Step> onReply) {
    return new Call(body, reply, onReply, code -> Optional.empty());
  }

  /** Ends the operation with a result, which is a record like those of any service. */
  static Step ok(Record result) {
    return new Done(new Outcome.Ok<>(result));
  }

  /** Ends the operation with a result that a function creates from the client's node. */
  static Step okFrom(Function<NodeId, Record> result) {
    return new Answered(result);
  }

  static Step unknown() {
    return new Done(new Outcome.Unknown<>());
  }
}
