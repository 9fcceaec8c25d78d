package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Discards the retries of abandoned operations in one incarnation of a client; see {@link
 * OperationScope}. It spares background timers, such as heartbeats: those that run from the
 * client's start, or send between its operations.
 */
final class RetrySuppressor {
  /** The kind of handler that is running. */
  enum Handler {
    START,
    INVOCATION,
    TIMER,
    OTHER
  }

  /** The open or abandoned operation of each session; never iterated. */
  private final Map<NodeId, OperationScope> operations = new HashMap<>();

  private Handler handler = Handler.START;
  private @Nullable NodeTimer firing;

  void begin(Handler kind) {
    handler = kind;
    firing = null;
  }

  void beginHandlerOf(NodeTimer timer) {
    handler = Handler.TIMER;
    firing = timer;
  }

  /** Returns whether the running handler is the client's start, or that of a background timer. */
  boolean isInBackground() {
    return handler == Handler.START || (firing != null && firing.isBackground());
  }

  void enter(NodeId session, OperationScope operation) {
    operations.put(session, operation);
    begin(Handler.INVOCATION);
  }

  void leave(NodeId session, OperationScope operation) {
    operations.remove(session, operation);
  }

  /** Returns whether a message that a session sends now must be discarded. */
  boolean discards(NodeId session, Object message) {
    OperationScope operation = operations.get(session);
    if (operation == null && firing != null) {
      firing.markAsBackground();
    }
    return operation != null && !isInBackground() && operation.discards(message, handler);
  }

  void endHandler() {
    begin(Handler.OTHER);
  }
}
