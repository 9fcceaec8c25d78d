package dev.faultline.node;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Discards the retries of abandoned operations in one incarnation of a client; see {@link
 * OperationScope}.
 */
final class RetrySuppressor {
  /** The abandoned operation of each session that has not begun another; never iterated. */
  private final Map<NodeId, OperationScope> abandoned = new HashMap<>();

  /** What the running handler has sent, while it is unknown whether that handler is a retry. */
  private final List<Runnable> heldSends = new ArrayList<>();

  // These three describe the running handler.
  private @Nullable OperationScope current;
  private @Nullable NodeTimer firing;
  private boolean isRetry;

  void enter(OperationScope operation) {
    current = operation;
  }

  void addAbandoned(NodeId session, OperationScope operation) {
    abandoned.put(session, operation);
  }

  void closeAbandoned(NodeId session) {
    OperationScope previous = abandoned.isEmpty() ? null : abandoned.remove(session);
    if (previous != null) {
      previous.close();
    }
  }

  void beginHandlerOf(NodeTimer timer) {
    firing = timer;
    current = timer.operation();
  }

  /**
   * Returns the operation to which a timer belongs once it is restarted. The handler of a message
   * leaves that unchanged.
   */
  @Nullable OperationScope restarted(@Nullable OperationScope previous) {
    OperationScope operation = current == null || current.isClosed() ? previous : current;
    isRetry |= operation != null && operation.isAbandoned();
    return operation;
  }

  /** Returns whether sends must wait for the end of their handler. */
  boolean holdsSends() {
    return !abandoned.isEmpty();
  }

  void hold(Runnable send) {
    heldSends.add(send);
  }

  void endHandler() {
    if (!heldSends.isEmpty()) {
      if (!isRetry) {
        heldSends.forEach(Runnable::run);
      } else if (firing != null && current != null && current.isAbandoned()) {
        current.suspend(firing);
      }
      heldSends.clear();
    }
    current = null;
    firing = null;
    isRetry = false;
  }
}
