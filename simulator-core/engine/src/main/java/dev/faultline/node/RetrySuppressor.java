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

  /** The operation whose retry the running timer has sent. */
  private @Nullable OperationScope retried;

  private boolean hasSentOther;

  void begin(Handler kind) {
    handler = kind;
    firing = null;
  }

  void beginHandlerOf(NodeTimer timer) {
    handler = Handler.TIMER;
    firing = timer;
  }

  boolean isStarting() {
    return handler == Handler.START;
  }

  void enter(NodeId session, OperationScope operation) {
    OperationScope previous = operations.put(session, operation);
    if (previous != null) {
      previous.close();
    }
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
    if (operation != null
        && (firing == null || !firing.isBackground())
        && operation.discards(message, handler)) {
      retried = operation;
      return true;
    }
    hasSentOther = true;
    return false;
  }

  /** Suspends a timer that only retries, which would otherwise fire for the rest of the run. */
  void endHandler() {
    if (firing != null && retried != null && !hasSentOther) {
      retried.suspend(firing);
    }
    begin(Handler.OTHER);
    retried = null;
    hasSentOther = false;
  }
}
